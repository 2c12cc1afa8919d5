// A group member for `serve --group` on @platformatic/kafka. Usage: member.js consumer|eager [default]
// It commits each record itself, because the library's auto-commit commits a record when it is fetched.
// `default` uses that auto-commit.

const readline = require("node:readline");
// @ts-ignore: the package is installed outside the source tree.
const { Consumer } = require("@platformatic/kafka");

/** @param {Error & {errors?: Error[]}} error */
function printError(error) {
  console.log(`error ${error.message} ${error.errors?.at(-1)?.message ?? ""}`);
}

/** @param {NodeJS.ProcessEnv} environment */
async function consume({ BOOTSTRAP = "", GROUP = "", TOPIC = "", INSTANCE }) {
  const orders = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const consumer = new Consumer({
    clientId: "member",
    bootstrapBrokers: [BOOTSTRAP],
    groupId: GROUP,
    ...(INSTANCE && { groupInstanceId: INSTANCE }),
    ...(process.argv[2] === "eager" ? { heartbeatInterval: 200 } : { groupProtocol: "consumer" }),
  });
  consumer.on("error", printError);
  const autocommit = process.argv.includes("default");
  const settings = { mode: "committed", fallbackMode: "latest", isolationLevel: 1, autocommit };
  for await (const record of await consumer.consume({ topics: [TOPIC], ...settings })) {
    console.log(`read ${record.partition} ${record.offset}`);
    const order = await orders.next();
    if (!autocommit) await record.commit().catch(printError);
    if (order.value === "close") break;
  }
  await consumer.close(true);
  process.exit(0);
}

consume(process.env).catch((error) => {
  printError(error);
  process.exit(1);
});

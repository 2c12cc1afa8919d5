// A group member for `serve --group` on KafkaJS. It auto-commits, or with `manual` commits each record.

const readline = require("node:readline");
// @ts-ignore: the package is installed outside the source tree.
const { Kafka, logLevel } = require("kafkajs");

const manual = process.argv.includes("manual");

/** @param {{payload: {error: Error, restart: boolean}}} crash */
function printCrash({ payload }) {
  console.log(`error ${payload.error}`);
  if (!payload.restart) process.exit(1);
}

/** @param {NodeJS.ProcessEnv} environment */
async function consume({ BOOTSTRAP = "", GROUP = "", TOPIC = "" }) {
  const orders = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const kafka = new Kafka({ brokers: [BOOTSTRAP], logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: GROUP, heartbeatInterval: 200, maxWaitTimeInMs: 200 });

  /** @param {{partition: number, message: {offset: string}}} delivery */
  async function eachMessage({ partition, message }) {
    console.log(`read ${partition} ${message.offset}`);
    const order = await orders.next();
    if (manual) await consumer.commitOffsets([{ topic: TOPIC, partition, offset: `${Number(message.offset) + 1}` }]);
    // `disconnect` waits for this function, so this function must not wait for it.
    if (order.value === "close") consumer.disconnect().then(() => process.exit(0));
  }

  consumer.on(consumer.events.CRASH, printCrash);
  await consumer.connect();
  await consumer.subscribe({ topics: [TOPIC] });
  await consumer.run({ eachMessage, autoCommit: !manual });
}

consume(process.env);

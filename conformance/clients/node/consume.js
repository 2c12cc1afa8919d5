// An example consumer on KafkaJS. It joins the group. KafkaJS has no reset policy `none`, so that acts as `latest`.

// @ts-ignore: the package is installed outside the source tree.
const { Kafka } = require("kafkajs");

/** @param {{message: {offset: string, value: Buffer | null}}} delivery */
async function printRecord({ message }) {
  console.log(`read ${message.offset} ${message.value}`);
}

/** @param {{payload: {error: Error}}} crash */
function printError({ payload }) {
  console.log(`error ${payload.error}`);
}

/** @param {NodeJS.ProcessEnv} environment */
async function consume({ BOOTSTRAP = "", GROUP = "", TOPIC = "", RESET, ISOLATION }) {
  const kafka = new Kafka({ brokers: BOOTSTRAP.split(",") });
  const consumer = kafka.consumer({ groupId: GROUP, readUncommitted: ISOLATION === "read_uncommitted" });
  consumer.on(consumer.events.CRASH, printError);
  await consumer.connect();
  await consumer.subscribe({ topics: [TOPIC], fromBeginning: RESET === "earliest" });
  await consumer.run({ eachMessage: printRecord });
}

consume(process.env);

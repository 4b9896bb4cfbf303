// SPDX-License-Identifier: Apache-2.0
// Uses kafkajs with its defaults. OtherClientsTest checks what this prints.
const { CompressionTypes, Kafka, logLevel } = require('kafkajs');

const [servers, topic] = process.argv.slice(2);
// By default, a connection times out after a second, and the admin client does not always try again.
const kafka = new Kafka({ brokers: servers.split(','), connectionTimeout: 30000, logLevel: logLevel.NOTHING });

async function consumeOne() {
    const consumer = kafka.consumer({ groupId: 'kafkajs' });
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    const committed = new Promise(resolve => consumer.on(consumer.events.COMMIT_OFFSETS, resolve));
    await consumer.run({
        eachMessage: async ({ partition, message }) => console.log(
            `${partition} ${message.offset} ${message.key} ${message.value} ${message.headers.source}`),
    });
    await committed;
    return consumer;
}

async function main() {
    const admin = kafka.admin();
    await admin.connect();
    await admin.createTopics({ topics: [{ topic, numPartitions: 2, replicationFactor: 3 }], timeout: 25000 });
    const producer = kafka.producer();
    await producer.connect();
    const messages = [{ key: 'ann', value: 'pear', headers: { source: 'web' } }];
    const [sent] = await producer.send({ topic, messages, compression: CompressionTypes.GZIP });
    await consumeOne();
    const [offsets] = await admin.fetchOffsets({ groupId: 'kafkajs', topics: [topic] });
    console.log(`committed ${offsets.partitions.find(each => each.partition === sent.partition).offset}`);
    const { groups: [group] } = await admin.describeGroups(['kafkajs']);
    console.log(`${group.state} ${group.members.length}`);
    // Disconnecting would wait for the consumer's long poll.
    process.exit(0);
}

main();

# SPDX-License-Identifier: Apache-2.0
"""Uses Debian's python3-kafka with its defaults. OtherClientsTest checks what this prints."""
import sys

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import NewTopic

# By default, a client gives up if its first request takes two seconds.
PATIENT = {"api_version_auto_timeout_ms": 30000}


def consume(servers: str, topic: str, count: int) -> None:
    consumer = KafkaConsumer(
        topic, bootstrap_servers=servers, group_id="python", auto_offset_reset="earliest", **PATIENT)
    for _ in range(count):
        record = next(consumer)
        print(record.partition, record.offset, record.key.decode(), record.value.decode(), record.headers)
    consumer.close()


def main(servers: str, topic: str) -> None:
    admin = KafkaAdminClient(bootstrap_servers=servers, **PATIENT)
    admin.create_topics([NewTopic(topic, 2, 3)])
    producer = KafkaProducer(bootstrap_servers=servers, **PATIENT)
    producer.send(topic, key=b"ann", value=b"pear", headers=[("source", b"web")]).get()
    consume(servers, topic, 1)
    sent = KafkaProducer(bootstrap_servers=servers, compression_type="gzip", **PATIENT).send(
        topic, key=b"ann", value=b"fig" * 3).get()
    consume(servers, topic, 1)
    print("committed", admin.list_consumer_group_offsets("python")[TopicPartition(topic, sent.partition)].offset)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2])

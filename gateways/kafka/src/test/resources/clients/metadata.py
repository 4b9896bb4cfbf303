"""Creates 1,000 topics with one replica each, and times rounds in which 100 clients ask for all their metadata."""
import socket
import statistics
import struct
import sys
import time

from kafka.admin import KafkaAdminClient, NewTopic
from kafka.protocol.metadata import MetadataResponse

TOPICS = 1000
CLIENTS = 100
ROUNDS = 30
# Metadata version 1, without a client id, for all topics.
REQUEST = struct.pack('>ihhihi', 14, 3, 1, 0, -1, -1)


def is_complete(body: bytes) -> bool:
    topics = MetadataResponse[1].decode(body[4:]).topics
    partitions = [partition for error, _, _, listed in topics if error == 0 for partition in listed]
    return len(partitions) == TOPICS and all(
        error == 0 and replicas == [leader] for error, _, leader, replicas, _ in partitions)


def ask(clients: list[socket.socket]) -> tuple[float, set[bytes]]:
    """Returns the milliseconds until the last response, and the distinct responses."""
    start = time.perf_counter()
    for client in clients:
        client.sendall(REQUEST)
    bodies = []
    for client in clients:
        length, = struct.unpack('>i', client.recv(4, socket.MSG_WAITALL))
        bodies.append(client.recv(length, socket.MSG_WAITALL))
    return 1000 * (time.perf_counter() - start), set(bodies)


def main(servers: list[str]) -> None:
    admin = KafkaAdminClient(bootstrap_servers=servers, request_timeout_ms=300_000)
    for first in range(0, TOPICS, 50):
        admin.create_topics([NewTopic(f'topic-{index}', 1, 1) for index in range(first, first + 50)])
    admin.close()
    time.sleep(15)
    addresses = [(host, int(port)) for host, port in (server.split(':') for server in servers)]
    clients = [socket.create_connection(addresses[index % len(addresses)]) for index in range(CLIENTS)]
    rounds = [ask(clients) for _ in range(ROUNDS)]
    times = [ms for ms, _ in rounds]
    wrong = sum(not is_complete(body) for body in set().union(*(bodies for _, bodies in rounds)))
    print(f'first round {times[0]:.0f} ms, median of the last 20 {statistics.median(times[-20:]):.0f} ms, '
          f'{wrong} wrong responses')


main(sys.argv[1].split(','))

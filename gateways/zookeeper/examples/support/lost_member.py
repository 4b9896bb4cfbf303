"""The clients of the script lost-member, and what happens to them."""
import logging
import os
import socket
import subprocess
import sys
import threading
import time

from kazoo.client import KazooClient

TIMEOUT_S = 10
PORTS = [int(os.environ["CLUSTER_PORT"]) + member for member in range(3)]
SERVERS = ",".join("127.0.0.1:%d" % port for port in PORTS)


def cluster(command, member):
    subprocess.run([os.environ["CLUSTER_SCRIPT"], command, os.environ["CLUSTER_DIRECTORY"], str(member)], check=True)


def check(what, holds):
    if not holds:
        sys.exit("not so: " + what)


def wait_for(what, look):
    end = time.monotonic() + 60
    while not (found := look()):
        check(what, time.monotonic() < end)
        time.sleep(0.1)
    return found


def member_that_says(word, text, members=range(3)):
    def says(member):
        with socket.create_connection(("127.0.0.1", PORTS[member]), 10) as connection:
            connection.sendall(word.encode())
            return text in connection.makefile().read()
    return wait_for("a member has " + text, lambda: list(filter(says, members)))[0]


def member_of(session, members=range(3)):
    return member_that_says("cons", "sid=0x%x," % session, members)


def connect():
    client = KazooClient(SERVERS, timeout=TIMEOUT_S, command_retry=dict(max_tries=-1, deadline=60))
    client.start(60)
    return client


class Shell:
    """A zkCli.sh that gets one line after the other."""

    def __init__(self):
        self.lines = []
        self.process = subprocess.Popen(
            [os.environ["ZKCLI"], "-server", SERVERS, "-timeout", str(TIMEOUT_S * 1000)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        for line in self.process.stdout:
            self.lines.append(line)

    def type(self, line):
        print(line, file=self.process.stdin, flush=True)

    def expect(self, text):
        wait_for("zkCli.sh says " + text, lambda: any(text in line for line in self.lines))


def lose(number, member, role):
    """Kills the member between the setting of watches and the change that they tell of."""
    path = "/watched%d" % number
    other.create(path, b"old%d" % number)
    events = []
    holder.sync(path)
    holder.DataWatch(path, lambda data, stat: events.append(data))
    shell.type("sync %s\nget -w %s" % (path, path))
    shell.expect("old%d" % number)

    print("== Member %d is killed: %s" % (member, role))
    cluster("kill", member)
    other.retry(other.set, path, b"new")
    shell.expect("type:NodeDataChanged path:" + path)
    wait_for("kazoo's watch tells", lambda: b"new" in events)
    time.sleep(TIMEOUT_S + 2)  # A session that had not moved would have ended by now.

    shell.type("create /written%d" % number)
    shell.expect("Created /written%d" % number)
    holder.set(path, b"newer")
    for name, session in sessions.items():
        stat = other.exists("/" + name)
        check(name + " has its node", stat and stat.ephemeralOwner == session)
    check("kazoo has its session", holder.client_id[0] == sessions["kazoo"])
    check("kazoo has the lock", lock.contenders() == ["holder", "waiter"] and not has_lock.is_set())
    alive = [each for each in range(3) if each != member]
    print("   Both watches have told, both nodes are there, the lock is held. zkCli.sh writes at member %d, kazoo at %d"
          % (member_of(sessions["zkCli"], alive), member_of(sessions["kazoo"], alive)))
    cluster("start", member)


logging.disable(logging.WARNING)
holder, other, shell = connect(), connect(), Shell()
try:
    holder.create("/kazoo", ephemeral=True)
    shell.type("create -e /zkCli")
    sessions = {name: wait_for(name + "'s node", lambda: other.exists("/" + name)).ephemeralOwner
                for name in ("zkCli", "kazoo")}
    lock, has_lock = holder.Lock("/lock", "holder"), threading.Event()
    lock.acquire()
    threading.Thread(target=lambda: other.Lock("/lock", "waiter").acquire() and has_lock.set(), daemon=True).start()
    wait_for("a client waits for the lock", lambda: len(lock.contenders()) == 2)
    print("== zkCli.sh and kazoo have ephemeral nodes, and kazoo has a lock for which another client waits")

    lose(1, member_of(sessions["zkCli"]), "that of zkCli.sh")
    lose(2, member_of(sessions["kazoo"]), "that of kazoo")
    lose(3, member_that_says("srvr", "Mode: leader"), "the leader")

    lock.release()
    wait_for("the other client gets the lock", has_lock.is_set)
    holder.stop()
    shell.type("quit")
    wait_for("the nodes end with their sessions", lambda: not other.exists("/kazoo") and not other.exists("/zkCli"))
    print("== The lock goes to the client that has waited, and the nodes end with their sessions")
finally:
    shell.process.stdin.close()
    shell.process.wait()

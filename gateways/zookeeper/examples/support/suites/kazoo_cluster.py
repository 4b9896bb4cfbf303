"""A plugin of pytest: kazoo's tests get the servers of the script `cluster`, in place of their own."""
import os
import signal
import subprocess

import kazoo.testing.harness
import pytest


def cluster(command, *server):
    subprocess.run([os.environ["CLUSTER_SCRIPT"], command, os.environ["CLUSTER_DIRECTORY"], *server], check=True)


class Server:
    def __init__(self, number):
        self.id = str(number)
        self.address = "127.0.0.1:%d" % (int(os.environ["CLUSTER_PORT"]) + number)
        self.running = True

    def run(self):
        cluster("start", self.id)
        self.running = True

    def stop(self):
        cluster("stop", self.id)
        self.running = False


class Servers(list):
    def start(self):
        cluster("start")
        for server in self:
            server.running = True


SERVERS = Servers(Server(number) for number in range(3))
kazoo.testing.harness.get_global_cluster = lambda: SERVERS


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item):
    """Ends a test that hangs. Those of reconfig do so if it is switched off: kazoo does not know that error."""
    signal.signal(signal.SIGALRM, lambda *_: pytest.fail("no end in time"))
    signal.setitimer(signal.ITIMER_REAL, 30 if item.cls.__name__ == "TestReconfig" else 300, 30)
    yield
    signal.setitimer(signal.ITIMER_REAL, 0)


def pytest_collection_modifyitems(items):
    """Tests without a server say nothing about one, and some of them connect to addresses that are not ours."""
    items[:] = [item for item in items if item.cls and issubclass(item.cls, kazoo.testing.harness.KazooTestHarness)]

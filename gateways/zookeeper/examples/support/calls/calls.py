"""Makes the calls of its input with kazoo. The argument is the server."""
import sys
import threading

from kazoo.client import KazooClient
from kazoo.exceptions import ZookeeperError
from kazoo.protocol.states import Callback, ZnodeStat
from kazoo.security import ACL, Id


class Session:
    def __init__(self):
        self.events = []
        self.client = KazooClient(sys.argv[1], timeout=30)
        self.client.start(60)

    def watch(self, event):
        self.events.append("event %s %s %s" % event)

    def take_events(self):
        """The answer comes behind all events, and the callback behind those of the watches."""
        done = threading.Event()
        self.client.exists("/")
        self.client.handler.dispatch_callback(Callback("watch", done.set, ()))
        done.wait()
        events, self.events = self.events, []
        return events


def data(word):
    return {"null": None, "-": b""}.get(word, word.encode())


def acl(word):
    entries = [] if word == "none" else [entry.split(":", 2) for entry in word.split(",")]
    return [ACL(int(permissions), Id(scheme, name)) for permissions, scheme, name in entries]


def show(value):
    if isinstance(value, ZnodeStat):
        return "stat(%s)" % " ".join(map(str, value))
    if isinstance(value, ACL):
        return "%d:%s:%s" % (value.perms, value.id.scheme, value.id.id)
    if isinstance(value, ZookeeperError):
        return "error %d" % value.code
    if isinstance(value, list):
        return "[%s]" % ", ".join(map(show, value))
    return " ".join(map(show, value)) if isinstance(value, tuple) else str(value)


def create(target, path, value, mode, entries, ttl=None, **more):
    # The library knows neither containers nor TTLs, and sends an open access list in place of an empty one.
    if int(mode) > 3 or entries == "none":
        raise NotImplementedError
    return target.create(path, data(value), acl(entries), mode in "13", mode in "23", **more)


def multi(client, parts):
    transaction = client.transaction()
    for name, *words in (part.split() for part in " ".join(parts).split(";")):
        if name == "create":
            # In here the library wants data.
            create(transaction, words[0], words[1].replace("null", "-"), *words[2:])
        elif name == "set":
            transaction.set_data(words[0], data(words[1]), int(words[2]))
        else:
            getattr(transaction, name)(words[0], int(words[1]))
    return transaction.commit()


def call(session, name, *words):
    if name == "connect":
        sessions[session] = Session()
        return "session=%d" % sessions[session].client.client_id[0]
    client = sessions[session].client
    watch = sessions[session].watch if words[1:] == ("w",) else None
    match name:
        case "create": return create(client, *words)
        case "create2": return create(client, *words, include_data=True)
        case "delete": return client.delete(words[0], int(words[1]))
        case "exists": return client.exists(words[0], watch)
        case "get": return client.get(words[0], watch)
        case "set": return client.set(words[0], data(words[1]), int(words[2]))
        case "children": return sorted(client.get_children(words[0], watch))
        case "children2":
            names, stat = client.get_children(words[0], watch, include_data=True)
            return sorted(names), stat
        case "getAcl": return client.get_acls(words[0])
        case "setAcl": return client.set_acls(words[0], acl(words[1]), int(words[2]))
        case "auth": return client.add_auth(*words)
        case "sync": return client.sync(words[0])
        case "multi": return multi(client, words)
        case "close": return sessions.pop(session).client.stop()
    raise NotImplementedError


sessions = {}
for line in sys.stdin.read().splitlines():
    try:
        answer = call(*line.split())
    except ZookeeperError as error:
        answer = error
    except NotImplementedError:
        answer = "skipped"
    print(line, "=", show(answer))
    for name, session in sessions.items():
        for event in session.take_events():
            print("   ", name, event)

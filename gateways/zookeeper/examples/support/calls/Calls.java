// SPDX-License-Identifier: Apache-2.0

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Makes the calls of its input with ZooKeeper's client for Java. The argument is the server. */
public final class Calls
{
    private record Session(ZooKeeper client, Queue<String> events)
    {
    }

    private static final Map<String, Session> SESSIONS = new TreeMap<>();

    public static void main(final String[] args) throws Exception
    {
        final PrintStream out = new PrintStream(System.out, true, UTF_8);
        for (final String line : new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().toList())
        {
            final String[] parts = line.split(" ", 2);
            try
            {
                out.println(line + " = " +
                    (parts[1].equals("connect") ? connect(parts[0], args[0]) : call(parts[0], parts[1])));
            }
            catch (final KeeperException ex)
            {
                out.println(line + " = error " + ex.code().intValue() +
                    (ex.getResults() == null ? "" : " " + results(ex.getResults())));
            }
            catch (final IllegalArgumentException ex)
            {
                out.println(line + " = skipped");
            }
            for (final Map.Entry<String, Session> session : SESSIONS.entrySet())
            {
                // The answer comes behind all events, in the same thread.
                final CountDownLatch answered = new CountDownLatch(1);
                session.getValue().client.exists("/", false, (code, path, context, stat) -> answered.countDown(), null);
                answered.await();
                session.getValue().events.forEach(event -> out.println("    " + session.getKey() + " " + event));
                session.getValue().events.clear();
            }
        }
    }

    private static String connect(final String name, final String server) throws Exception
    {
        final Queue<String> events = new ConcurrentLinkedQueue<>();
        final ZooKeeper client = new ZooKeeper(server, 30_000, event ->
        {
            if (event.getPath() != null)
            {
                events.add("event " + event.getType() + " " + event.getState() + " " + event.getPath() +
                    " zxid=" + event.getZxid());
            }
        });
        client.exists("/", false);
        SESSIONS.put(name, new Session(client, events));
        return "session=" + client.getSessionId() + " timeout=" + client.getSessionTimeout();
    }

    private static Object call(final String name, final String call) throws Exception
    {
        final ZooKeeper client = SESSIONS.get(name).client;
        final String[] words = call.split(" ");
        final String path = words.length > 1 ? words[1] : null;
        final boolean watches = call.endsWith(" w");
        final Stat stat = new Stat();
        switch (words[0])
        {
            case "create" ->
            {
                return words.length > 5 ? create(client, words, null) :
                    client.create(path, bytes(words[2]), acl(words[4]), mode(words[3]));
            }
            case "delete" -> client.delete(path, Integer.parseInt(words[2]));
            case "auth" -> client.addAuthInfo(words[1], bytes(words[2]));
            case "sync" -> client.sync(path);
            case "addWatch" -> client.addWatch(path, AddWatchMode.values()[Integer.parseInt(words[2])]);
            case "removeWatches" ->
                client.removeAllWatches(path, Watcher.WatcherType.fromInt(Integer.parseInt(words[2])), false);
            case "close" -> SESSIONS.remove(name).client.close();
            default ->
            {
                return switch (words[0])
                {
                    case "create2" -> create(client, words, stat) + " " + show(stat);
                    case "exists" -> show(client.exists(path, watches));
                    case "get" -> show(client.getData(path, watches, stat)) + " " + show(stat);
                    case "set" -> show(client.setData(path, bytes(words[2]), Integer.parseInt(words[3])));
                    case "children" -> sorted(client.getChildren(path, watches));
                    case "children2" -> sorted(client.getChildren(path, watches, stat)) + " " + show(stat);
                    case "getAcl" -> client.getACL(path, stat).stream().map(Calls::show).toList() + " " + show(stat);
                    case "setAcl" -> show(client.setACL(path, acl(words[2]), Integer.parseInt(words[3])));
                    case "countAll" -> client.getAllChildrenNumber(path);
                    case "ephemerals" -> sorted(client.getEphemerals(path));
                    case "whoAmI" ->
                        sorted(client.whoAmI().stream().map(id -> id.getAuthScheme() + ":" + id.getUser()).toList());
                    case "multi", "multiRead" -> results(client.multi(
                        Arrays.stream(call.split(" ", 2)[1].split("; ")).map(Calls::operation).toList()));
                    default -> throw new IllegalStateException(call);
                };
            }
        }
        return "ok";
    }

    private static String create(final ZooKeeper client, final String[] words, final Stat stat) throws Exception
    {
        final long ttlMs = words.length > 5 ? Long.parseLong(words[5]) : -1;
        return client.create(words[1], bytes(words[2]), acl(words[4]), mode(words[3]), stat, ttlMs);
    }

    private static Op operation(final String part)
    {
        final String[] words = part.split(" ");
        return switch (words[0])
        {
            case "create" -> Op.create(words[1], bytes(words[2]), acl(words[4]), mode(words[3]));
            case "set" -> Op.setData(words[1], bytes(words[2]), Integer.parseInt(words[3]));
            case "delete" -> Op.delete(words[1], Integer.parseInt(words[2]));
            case "check" -> Op.check(words[1], Integer.parseInt(words[2]));
            case "get" -> Op.getData(words[1]);
            case "children" -> Op.getChildren(words[1]);
            default -> throw new IllegalStateException(part);
        };
    }

    private static List<String> results(final List<OpResult> results)
    {
        return results.stream().map(result -> "type " + result.getType() + (
            result instanceof OpResult.CreateResult created ? " " + created.getPath() + " " + show(created.getStat()) :
            result instanceof OpResult.SetDataResult set ? " " + show(set.getStat()) :
            result instanceof OpResult.GetDataResult got ? " " + show(got.getData()) + " " + show(got.getStat()) :
            result instanceof OpResult.GetChildrenResult listed ? " " + sorted(listed.getChildren()) :
            result instanceof OpResult.ErrorResult error ? " error " + error.getErr() : "")).toList();
    }

    private static CreateMode mode(final String number)
    {
        return CreateMode.fromFlag(Integer.parseInt(number), null);
    }

    private static byte[] bytes(final String word)
    {
        return word.equals("null") ? null : word.equals("-") ? new byte[0] : word.getBytes(UTF_8);
    }

    private static List<ACL> acl(final String word)
    {
        final List<ACL> list = new ArrayList<>();
        for (final String entry : word.equals("none") ? new String[0] : word.split(","))
        {
            final String[] parts = entry.split(":", 3);
            list.add(new ACL(Integer.parseInt(parts[0]), new Id(parts[1], parts[2])));
        }
        return list;
    }

    private static List<String> sorted(final List<String> names)
    {
        return names.stream().sorted().toList();
    }

    private static String show(final byte[] data)
    {
        return data == null ? "null" : "'" + new String(data, UTF_8) + "'";
    }

    private static String show(final ACL entry)
    {
        return entry.getPerms() + ":" + entry.getId().getScheme() + ":" + entry.getId().getId();
    }

    private static String show(final Stat stat)
    {
        return stat == null ? "null" : "stat(%d %d %d %d %d %d %d %d %d %d %d)".formatted(
            stat.getCzxid(), stat.getMzxid(), stat.getCtime(), stat.getMtime(), stat.getVersion(), stat.getCversion(),
            stat.getAversion(), stat.getEphemeralOwner(), stat.getDataLength(), stat.getNumChildren(), stat.getPzxid());
    }
}

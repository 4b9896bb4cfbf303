// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.grpc.ManagedChannel;

import io.synod.etcd.KeyModel.Request;
import io.synod.etcd.SeenChanges.Seen;
import io.synod.etcd.TurnUser.Turn;
import io.synod.linearizability.History;
import io.synod.linearizability.Linearizability;
import io.synod.linearizability.Verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients of several gateways that read, change and watch keys, lock and lead; and all that they have seen. */
final class Crowd implements AutoCloseable
{
    private static final int STUB_USERS = 3;
    private static final int JETCD_USERS = 2;
    private static final int TURN_USERS = 2;
    /** What each client does before it counts as served. */
    private static final int ENOUGH = 3;

    private final List<ManagedChannel> channels;
    private final Client jetcd;
    private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
    private final History<Request, String> history = new History<>();
    private final Map<Long, Set<String>> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger round = new AtomicInteger();
    private final Queue<Turn> locks = new ConcurrentLinkedQueue<>();
    private final Queue<Turn> leaders = new ConcurrentLinkedQueue<>();
    private final List<TestClient> clients = new ArrayList<>();
    private final List<TestClient> jetcdClients = new ArrayList<>();
    private final List<TestClient> watchers = new ArrayList<>();
    private final List<SeenChanges> seen = new ArrayList<>();
    /** By clients that stay at a gateway that is frozen. */
    private final List<SeenChanges> seenByLibraries = new ArrayList<>();
    /** Null if it is not installed. */
    private final EtcdctlWatch etcdctl;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2 * TURN_USERS);

    /** Starts them all. */
    Crowd(final List<ManagedChannel> channels, final List<Integer> ports)
    {
        this.channels = channels;
        jetcd = Client.builder()
            .endpoints(ports.stream().map(port -> "http://127.0.0.1:" + port).toArray(String[]::new)).build();
        for (int number = 0; number < STUB_USERS; number++)
        {
            clients.add(keyUser(number, new StubKeys(gatewaysFrom(number))));
            watch("watch " + number, number);
        }
        for (int number = 0; number < JETCD_USERS; number++)
        {
            jetcdClients.add(keyUser(STUB_USERS + number, new JetcdKeys(jetcd.getKVClient())));
        }
        for (int number = 0; number < TURN_USERS; number++)
        {
            clients.add(new TurnUser(TurnUser.LOCK, number, this::gatewaysFrom, timer, locks, mistakes));
            clients.add(new TurnUser(TurnUser.ELECTION, number, this::gatewaysFrom, timer, leaders, mistakes));
        }
        watchWithJetcd();
        etcdctl = EtcdProcess.isInstalled("etcdctl") ? watchWithEtcdctl(ports) : null;
        clients.forEach(threads::execute);
        jetcdClients.forEach(threads::execute);
    }

    private Gateways gatewaysFrom(final int first)
    {
        return new Gateways(channels, first);
    }

    private KeyUser keyUser(final int number, final KeyUser.Keys keys)
    {
        return new KeyUser(number, keys, round::get, history, acknowledged, mistakes);
    }

    private SeenChanges watch(final String name, final int first)
    {
        final SeenChanges changes = new SeenChanges(name, mistakes);
        final WatchUser watcher = new WatchUser(gatewaysFrom(first), changes, mistakes);
        seen.add(changes);
        watchers.add(watcher);
        threads.execute(watcher);
        return changes;
    }

    private static ByteSequence bytes(final String text)
    {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private SeenChanges seenByLibrary(final String name)
    {
        final SeenChanges changes = new SeenChanges("watch with " + name, mistakes);
        seenByLibraries.add(changes);
        return changes;
    }

    private EtcdctlWatch watchWithEtcdctl(final List<Integer> ports)
    {
        final String endpoints = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        final EtcdctlWatch watch = new EtcdctlWatch(endpoints, seenByLibrary("etcdctl"), mistakes);
        threads.execute(watch);
        return watch;
    }

    /** It goes on by itself after an error. */
    private void watchWithJetcd()
    {
        final SeenChanges changes = seenByLibrary("jetcd");
        final Watch.Listener listener = Watch.listener(answer -> changes.add(
            answer.getEvents().stream().map(Crowd::seen).toList()), ex ->
            {
                // What counts is what it is told in the end.
            });
        jetcd.getWatchClient().watch(bytes(WatchUser.BEGIN),
            WatchOption.builder().withRange(bytes(WatchUser.END)).withRevision(1).build(), listener);
    }

    private static Seen seen(final WatchEvent event)
    {
        final String key = event.getKeyValue().getKey().toString(StandardCharsets.UTF_8);
        final long revision = event.getKeyValue().getModRevision();
        return event.getEventType() == WatchEvent.EventType.DELETE ? Seen.deleted(revision, key) :
            Seen.put(revision, key, event.getKeyValue().getValue().toString(StandardCharsets.UTF_8));
    }

    /** From now on keys have other names. */
    void nextRound()
    {
        round.incrementAndGet();
    }

    /**
     * Whether all are served.
     *
     * @param withLibraries false while a gateway is frozen: jetcd and etcdctl wait there.
     * @return true as soon as each of them has got some answers since this call.
     */
    BooleanSupplier areServed(final boolean withLibraries)
    {
        final Map<TestClient, Long> before = new LinkedHashMap<>();
        clients.forEach(client -> before.put(client, client.done()));
        final List<SeenChanges> watches = new ArrayList<>(seen);
        if (withLibraries)
        {
            jetcdClients.forEach(client -> before.put(client, client.done()));
            watches.addAll(seenByLibraries);
        }
        final long revision = newest();
        return () -> before.entrySet().stream().allMatch(each -> each.getKey().done() >= each.getValue() + ENOUGH) &&
            watches.stream().allMatch(changes -> changes.through() > revision);
    }

    private long newest()
    {
        return acknowledged.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    Collection<String> mistakes()
    {
        return mistakes;
    }

    /** Lets all but the watches end. One more watch begins at the first revision, to compare with. */
    BooleanSupplier end()
    {
        clients.forEach(TestClient::end);
        jetcdClients.forEach(TestClient::end);
        watch("watch from the beginning", 0);
        return () ->
        {
            final long last = Math.max(newest(), seen.stream().mapToLong(SeenChanges::through).max().orElse(0));
            return clients.stream().allMatch(TestClient::hasEnded) &&
                jetcdClients.stream().allMatch(TestClient::hasEnded) &&
                Stream.concat(seen.stream(), seenByLibraries.stream()).allMatch(changes -> changes.through() == last);
        };
    }

    /** Compares all that they have seen. Returns it in a few words. */
    String check()
    {
        final Verdict<Request, String> verdict = Linearizability.check(history.operations(), new KeyModel());
        assertTrue(verdict.isLinearizable(), verdict::description);
        final Map<Long, Set<String>> changes = seen.get(seen.size() - 1).byRevision();
        seen.forEach(watch -> assertEquals(changes, watch.byRevision(), watch::toString));
        seenByLibraries.forEach(watch -> assertEquals(changes, watch.byRevision(), watch::toString));
        acknowledged.forEach((revision, change) -> assertEquals(change, changes.get(revision), "revision " + revision));
        checkTurns(locks, "f/" + TurnUser.LOCK, changes);
        checkTurns(leaders, "f/" + TurnUser.ELECTION, changes);
        assertEquals("[]", mistakes.toString());
        return verdict + "; " + changes.size() + " revisions, the same in " + (seen.size() + seenByLibraries.size()) +
            " watches (etcdctl " + (etcdctl == null ? "is not installed" : "restarts: " + etcdctl.restarts()) + "); " +
            locks.size() + " locks and " + leaders.size() + " leaders, one at a time";
    }

    private static void checkTurns(
        final Collection<Turn> turns, final String key, final Map<Long, Set<String>> changes)
    {
        final List<Turn> inOrder = new ArrayList<>(turns);
        inOrder.sort(Comparator.comparingLong(Turn::token));
        for (int i = 1; i < inOrder.size(); i++)
        {
            final Turn before = inOrder.get(i - 1);
            final Turn after = inOrder.get(i);
            assertTrue(before.token() < after.token() && before.throughNs() < after.fromNs(),
                () -> "both had it: " + before + " and " + after);
        }
        long last = 0;
        for (final Set<String> change : changes.values())
        {
            for (final String text : change)
            {
                if (text.startsWith(key + "="))
                {
                    final long token = Long.parseLong(text.substring(key.length() + 1));
                    assertTrue(token >= last, () -> "an old holder has written: " + text);
                    last = token;
                }
            }
        }
    }

    @Override
    public String toString()
    {
        return "clients: " + clients + jetcdClients + seen + seenByLibraries;
    }

    @Override
    public void close()
    {
        clients.forEach(TestClient::end);
        jetcdClients.forEach(TestClient::end);
        watchers.forEach(TestClient::end);
        threads.shutdownNow();
        timer.shutdownNow();
        jetcd.close();
        if (etcdctl != null)
        {
            etcdctl.close();
        }
    }
}

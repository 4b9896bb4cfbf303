// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

import io.synod.LogDescription;
import io.synod.ReplicaInfo;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.catalog.CatalogClient;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.LogRoute;
import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;

/** One request to describe named logs: looks them up, and asks their replicas for their status. Never blocks. */
final class LogDescriber
{
    /** The number of logs that are queried concurrently. */
    private static final int LANES = 128;
    private static final long REPEAT_NS = 1_000_000_000L;
    private static final long CATALOG_WAIT_NS = 2_000_000_000L;
    /**
     * The wait for statuses ends when no replica of any log has responded for this long. A busy cluster that is still
     * responding thus gets more time.
     */
    private static final long SILENCE_NS = 3_000_000_000L;
    /**
     * The minimum wait for the members that have not responded. The first to respond may be cut off, and wrongly report
     * the others as down.
     */
    private static final long LEAST_WAIT_NS = 500_000_000L;

    private record Listing(List<CatalogEntry> entries, boolean isCurrent)
    {
    }

    private final LogConnector connector;
    private final CatalogLink link;
    private final AtomicInteger next = new AtomicInteger();
    /** The members' statuses for the main log. They give the zones, and show which members are down. */
    private final Map<Integer, MemberStatus> nodes = new ConcurrentHashMap<>();
    /** The logs whose members have all reported that they are sealed. */
    private final Set<Integer> sealed = ConcurrentHashMap.newKeySet();
    private volatile long respondedNs;

    LogDescriber(final LogConnector connector, final CatalogLink link)
    {
        this.connector = connector;
        this.link = link;
        respondedNs = connector.loop.nanoTime();
    }

    CompletableFuture<LogDescription> describe(final String name)
    {
        return describe(catalog -> catalog.find(name).thenApply(found -> found.stream().toList()))
            .thenApply(found -> found.stream().findFirst().orElseThrow(() -> new SynodException(
            Reason.NO_SUCH_LOG, "there is no log '" + name + "': check the name with 'synod log list'")));
    }

    CompletableFuture<List<LogDescription>> describeAll(final String prefix)
    {
        return describe(catalog -> catalog.list(prefix));
    }

    CompletableFuture<Set<Integer>> sealed(final String prefix)
    {
        return describeAll(prefix).thenApply(described -> sealed);
    }

    CompletableFuture<List<LogDescription>> describeListed(final List<CatalogEntry> entries)
    {
        return askNodes().thenComposeAsync(asked -> askLogs(new Listing(entries, false)));
    }

    private CompletableFuture<List<LogDescription>> describe(
        final Function<CatalogClient, CompletableFuture<List<CatalogEntry>>> lookup)
    {
        return lookUp(lookup).thenComposeAsync(listing -> listing.entries.isEmpty() ?
            CompletableFuture.completedFuture(List.of()) : askNodes().thenComposeAsync(asked -> askLogs(listing)));
    }

    /**
     * Asks the catalog's leader and, if that takes too long, any replica of the catalog. A replica may lack some logs,
     * so an empty result from it is ignored.
     */
    private CompletableFuture<Listing> lookUp(
        final Function<CatalogClient, CompletableFuture<List<CatalogEntry>>> lookup)
    {
        final CompletableFuture<Listing> found =
            lookup.apply(new CatalogClient(link, () -> 0)).thenApply(entries -> new Listing(entries, true));
        final Executor later = CompletableFuture.delayedExecutor(CATALOG_WAIT_NS, TimeUnit.NANOSECONDS);
        later.execute(() ->
        {
            if (!found.isDone())
            {
                // Wait once more before using the replica's result: connecting may have used up the first wait.
                final CompletableFuture<Boolean> unused = lookup.apply(new CatalogClient(link.local(), () -> 0))
                    .thenApplyAsync(copy -> !copy.isEmpty() && found.complete(new Listing(copy, false)), later);
            }
        });
        return found;
    }

    private CompletableFuture<Void> askNodes()
    {
        return connector.futures.client().call(ask(nodes, waitedNs -> !nodes.isEmpty() &&
            (areAllIn(nodes, union(status -> status.voters | status.learners())) ||
            (waitedNs >= LEAST_WAIT_NS && areAllIn(nodes, running())))), () -> null);
    }

    private long running()
    {
        return nodes.isEmpty() ? ~MemberSet.EMPTY : union(status -> status.peers.stream()
            .filter(MemberStatus.Peer::isHeard).mapToLong(peer -> MemberSet.of(peer.memberId())).sum());
    }

    private long union(final ToLongFunction<MemberStatus> members)
    {
        return nodes.values().stream().mapToLong(members).reduce(MemberSet.EMPTY, (some, more) -> some | more);
    }

    private static boolean areAllIn(final Map<Integer, MemberStatus> statuses, final long members)
    {
        return statuses.keySet().stream().filter(id -> MemberSet.contains(members, id)).count() ==
            MemberSet.size(members);
    }

    /** Creates a call that collects statuses. It keeps asking, because the connection may not know all members yet. */
    private AdminCall ask(final Map<Integer, MemberStatus> statuses, final LongPredicate isComplete)
    {
        final AtomicLong startNs = new AtomicLong();
        return new AdminCall(requests ->
        {
            startNs.set(connector.loop.nanoTime());
            requests.ask(AdminRequests.ALL, REPEAT_NS, RequestOutbox::sendAskStatus, MemberStatus.class, (id, status) ->
            {
                if (statuses.put(id, status) == null)
                {
                    respondedNs = connector.loop.nanoTime();
                }
                return false;
            });
        }, client ->
        {
            final long nowNs = connector.loop.nanoTime();
            return isComplete.test(nowNs - startNs.get()) ||
                Math.min(nowNs - startNs.get(), nowNs - respondedNs) >= SILENCE_NS;
        });
    }

    private CompletableFuture<List<LogDescription>> askLogs(final Listing listing)
    {
        final LogDescription[] descriptions = new LogDescription[listing.entries.size()];
        final CompletableFuture<?>[] lanes = new CompletableFuture<?>[Math.min(LANES, descriptions.length)];
        Arrays.setAll(lanes, lane -> askNext(listing, descriptions));
        return CompletableFuture.allOf(lanes).thenApply(done -> List.of(descriptions));
    }

    private CompletableFuture<Void> askNext(final Listing listing, final LogDescription[] descriptions)
    {
        final int index = next.getAndIncrement();
        if (index >= descriptions.length)
        {
            return CompletableFuture.completedFuture(null);
        }
        final CatalogEntry entry = listing.entries.get(index);
        final LogRoute route = new LogRoute(entry.name(), () -> {});
        route.update(entry.id(), entry.nodes());
        final long awaited = entry.actual().members() & ~(entry.absent() & entry.actual().voters()) & running();
        final Map<Integer, MemberStatus> statuses = new ConcurrentHashMap<>();
        return connector.open(route, entry.options(), 0).futures().client()
            .call(ask(statuses, waitedNs -> areAllIn(statuses, awaited)), () -> null)
            .thenComposeAsync(asked ->
            {
                if (areAllIn(statuses, entry.nodes()) && statuses.values().stream().allMatch(each -> each.isSealed))
                {
                    sealed.add(entry.id());
                }
                descriptions[index] = new LogDescription(entry.info(), replicasOf(entry, statuses), listing.isCurrent);
                return askNext(listing, descriptions);
            });
    }

    private List<ReplicaInfo> replicasOf(final CatalogEntry entry, final Map<Integer, MemberStatus> statuses)
    {
        return IntStream.range(0, Long.SIZE).filter(id -> MemberSet.contains(entry.nodes(), id)).mapToObj(id ->
        {
            final String zone = nodes.values().stream().map(node -> node.placement.zones().get(id))
                .filter(Objects::nonNull).findFirst().orElse("");
            final MemberStatus status = statuses.get(id);
            if (status == null || status.log == null)
            {
                final boolean isMissing = !MemberSet.contains(entry.actual().members() & ~entry.absent(), id);
                return new ReplicaInfo(
                    id, zone, isMissing ? ReplicaInfo.Role.MISSING : ReplicaInfo.Role.NOT_RESPONDING, -1, -1, -1);
            }
            return new ReplicaInfo(id, zone, roleOf(id, status, statuses.values()),
                status.log.journalBytes() + status.log.snapshotBytes(), status.log.firstSequence(),
                status.decidedSequence);
        }).toList();
    }

    /** A replica counts as leader only if none reports a higher ballot. A replaced leader may not know it yet. */
    private static ReplicaInfo.Role roleOf(final int id, final MemberStatus status, final Collection<MemberStatus> all)
    {
        if (status.role() == MemberStatus.Role.LEADER &&
            all.stream().allMatch(other -> other.leaderBallot <= status.leaderBallot))
        {
            return ReplicaInfo.Role.LEADER;
        }
        return MemberSet.contains(status.voters, id) ? ReplicaInfo.Role.FOLLOWER : ReplicaInfo.Role.LEARNER;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import io.synod.Consistency;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.CatalogLink;
import io.synod.client.catalog.Recovery;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Site;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/**
 * Carries out the catalog's decisions on one node. It opens and deletes replicas, and changes the memberships of the
 * logs that the node leads. While the node leads the catalog, it also decides where logs are placed. It checks a log
 * when the log's entry changes, and checks all logs in a periodic <i>sweep</i>. A check only reads the status that a
 * replica has published, so it does not wake an idle log. One thread calls {@link #work}.
 */
public final class CatalogAgent
{
    private static final int MAX_UPDATES = 128;
    private static final long SWEEP_NS = 1_000_000_000L;

    /** The sweep interval grows by this much per log, up to a limit, so that an idle node stays idle. */
    private static final long SWEEP_PER_LOG_NS = 4_000_000L;
    private static final long MAX_SWEEP_NS = 5_000_000_000L;
    /**
     * How long this node waits as a founder (initial voter) of the catalog before it assumes that no catalog exists. A
     * node that has lost its directory also starts as a founder, but an existing catalog rejects it much sooner.
     */
    private static final long REFUSAL_NS = 1_000_000_000L;
    private static final long RETRY_NS = 100_000_000L;
    private static final long SHORTEST_WAIT_NS = 1_000_000L;
    private static final long LONGEST_WAIT_NS = 100_000_000L;

    private final int nodeId;
    private final Replicas replicas;
    private final CatalogLink link;
    private final Runnable wake;
    private final CatalogStart start;
    private final ReplicaKeeper keeper;
    private final Mover mover;
    private final Repairer repairer;
    private final Recoverer recoverer;
    private final Removals removals = new Removals();
    private final NodeLiveness liveness = new NodeLiveness();
    /** The logs that must be checked before the next sweep. */
    private final Set<Integer> pending = new TreeSet<>();
    private volatile Catalog local = new Catalog();
    /** The request in flight, if any. */
    private CompletableFuture<byte[]> request;
    /** Whether the request in flight asks for the catalog's revision. */
    private boolean isAsking;
    private boolean isRevisionKnown;
    /**
     * The revision that the local catalog must reach before the agent acts on it. The agent gets it from a linearizable
     * query at startup.
     */
    private long leastRevision;
    private boolean wasLeader;
    /** Whether no catalog exists, as this node assumes after waiting {@link #REFUSAL_NS} for the other founders. */
    private volatile boolean isUnformed;
    private boolean wasFounding;
    private long foundingSinceNs;
    /** The most updates per command. Shrinks after a failure, because {@code limits.maxCommandLength} may be small. */
    private int batchLimit = MAX_UPDATES;
    /** The revision that includes this node's last updates. */
    private long updatedRevision;
    private long seenRevision = -1;
    private boolean isPlanDue;
    private long changedNs;
    private long sweptNs;
    private long sweepNs = SWEEP_NS;
    private long nextSendNs;

    /** Creates an agent. Any thread may run {@code wake}, which must cause {@link #work} to be called soon. */
    public CatalogAgent(
        final int nodeId,
        final Replicas replicas,
        final Salvage salvage,
        final CatalogLink link,
        final Runnable wake,
        final long nowNs)
    {
        this.nodeId = nodeId;
        this.replicas = replicas;
        this.link = link;
        this.wake = wake;
        repairer = new Repairer(nodeId, salvage);
        recoverer = new Recoverer(nodeId, salvage);
        start = new CatalogStart(nodeId, replicas, repairer);
        keeper = new ReplicaKeeper(nodeId, replicas);
        mover = new Mover(nodeId, replicas);
        changedNs = nowNs;
        sweptNs = nowNs - SWEEP_NS;
        nextSendNs = nowNs;
    }

    /** Returns the state machine for a replica of the catalog that this node is opening. For any thread. */
    public CatalogMachine newMachine(final Predicate<String> hasReader)
    {
        final Catalog empty = new Catalog();
        local = empty;
        return new CatalogMachine(empty, wake, hasReader);
    }

    /** Returns this node's copy of the catalog, which may be out of date. For any thread. */
    public Catalog catalog()
    {
        return local;
    }

    /**
     * Returns whether a member may be removed from log 0 (the main log) now. If not, this starts moving its replicas to
     * other nodes, and the caller should ask again. Any thread may call this; it does not block.
     */
    public boolean mayRemove(final int node)
    {
        // Allow any removal while no catalog exists. There are no named logs then, and a voter that is permanently lost
        // must be removable.
        final Replicas.Local catalogReplica = replicas.replica(Catalog.ID);
        return (isUnformed && isFounding(catalogReplica)) ||
            removals.mayRemove(node, replicas.nodes().membership().epoch());
    }

    private static boolean isFounding(final Replicas.Local replica)
    {
        return isWaiting(replica) && !replica.isJoining();
    }

    private static boolean isWaiting(final Replicas.Local replica)
    {
        return replica != null && !replica.isBusy() && !replica.isAdmitted() && replica.fault() == null;
    }

    /** Does the work that is due. Returns the maximum time until the next call. */
    public long work(final long nowNs)
    {
        final Replicas.Local nodes = replicas.nodes();
        final Replicas.Local catalogReplica = replicas.replica(Catalog.ID);
        foundingSinceNs = wasFounding ? foundingSinceNs : nowNs;
        wasFounding = isFounding(catalogReplica);
        isUnformed = wasFounding && nowNs - foundingSinceNs >= REFUSAL_NS;
        takeResponse(nowNs);
        start.work(nodes.membership(), catalogReplica, nowNs);
        if (catalogReplica == null || catalogReplica.isBusy() || !catalogReplica.isAdmitted())
        {
            awaitCatalog(catalogReplica, nowNs);
            return waitNs(nowNs);
        }
        liveness.update(catalogReplica.heard(), nowNs);
        if (catalogReplica.isLeader() && !wasLeader)
        {
            // A new leader first catches up with the latest revision. An outdated entry could make it promote a learner
            // of the catalog whose node may already be removed.
            isRevisionKnown = false;
            isAsking = false;
        }
        wasLeader = catalogReplica.isLeader();
        final Catalog catalog = local;
        final long revision = catalog.takeChanged(pending);
        if (!isRevisionKnown || revision < leastRevision)
        {
            // Do nothing until the local catalog is current. An outdated entry could show a log that already has
            // commands as still being created, and this node would then create it a second time.
            removals.suspend();
            askRevision(nowNs);
            return waitNs(nowNs);
        }
        leastRevision = revision;
        scheduleChecks(catalog, revision, nowNs);
        follow(catalog, nodes, catalogReplica, revision >= updatedRevision && maySend(nowNs), nowNs);
        return pending.isEmpty() ? LONGEST_WAIT_NS : waitNs(nowNs);
    }

    /**
     * Returns the polling interval, which is short after a change and grows as time passes. The agent must poll,
     * because replicas do not signal changes.
     */
    private long waitNs(final long nowNs)
    {
        return Math.max(SHORTEST_WAIT_NS, Math.min(LONGEST_WAIT_NS, (nowNs - changedNs) / 16));
    }

    private void awaitCatalog(final Replicas.Local catalogReplica, final long nowNs)
    {
        removals.suspend();
        if (isWaiting(catalogReplica) && catalogReplica.isJoining() && maySend(nowNs))
        {
            nextSendNs = nowNs + RETRY_NS;
            submit(List.of(new Update.Apply(Catalog.ID, nodeId, true, true)));
        }
    }

    private void scheduleChecks(final Catalog catalog, final long revision, final long nowNs)
    {
        if (revision != seenRevision)
        {
            seenRevision = revision;
            changedNs = nowNs;
            isPlanDue = true;
        }
        if (nowNs - sweptNs >= sweepNs)
        {
            sweptNs = nowNs;
            isPlanDue = true;
            pending.addAll(replicas.ids());
            catalog.entries().stream().filter(entry -> MemberSet.contains(entry.nodes(), nodeId))
                .forEach(entry -> pending.add(entry.id()));
            sweepNs = Math.max(SWEEP_NS, Math.min(MAX_SWEEP_NS, pending.size() * SWEEP_PER_LOG_NS));
            mover.forgetOld(nowNs);
            repairer.discardLeftovers(catalog, nowNs);
        }
    }

    /**
     * Checks the pending logs, and sends the resulting updates to the catalog. An update that is not sent now is not
     * lost, because the next check derives it again.
     */
    private void follow(
        final Catalog catalog,
        final Replicas.Local nodes,
        final Replicas.Local catalogReplica,
        final boolean maySend,
        final long nowNs)
    {
        final List<Update> updates = new ArrayList<>();
        if (maySend)
        {
            removals.work(catalog, nodes.membership(), updates, nowNs);
            reportSite(catalog, updates);
        }
        if (maySend && catalogReplica.isLeader() && isPlanDue)
        {
            isPlanDue = false;
            removals.expire(catalog, nodes.membership(), updates, nowNs);
            new Planner(catalog, nodes.membership(), nodes.heard(), liveness.recent(), liveness.expected(nowNs))
                .plan(updates, MAX_UPDATES / 2);
        }
        keeper.release(nowNs);
        // A recovery's inquiry asks all running nodes what their replicas contain. Do not end one just after startup,
        // when this node has not yet heard from all of them.
        final boolean mayConclude = catalogReplica.isLeader() && MemberSet.contains(liveness.steady(), nodeId);
        pending.removeIf(id ->
        {
            final CatalogEntry entry = catalog.entry(id);
            final Recovery recovery = catalog.recovery(id);
            if (entry != null && mayConclude)
            {
                Recoverer.conclude(entry, recovery, nodes.heard() | liveness.recent(), updates);
            }
            return !checkLog(catalog, id, updates, nowNs) && !recovery.inquiry().isOpen();
        });
        if (maySend && !updates.isEmpty())
        {
            submit(updates.subList(0, Math.min(updates.size(), batchLimit)));
        }
    }

    private void reportSite(final Catalog catalog, final List<Update> updates)
    {
        final Site site = replicas.site();
        if (site != null && !site.equals(catalog.zones().siteOf(nodeId)))
        {
            updates.add(new Update.Locate(nodeId, site));
        }
    }

    /** Returns whether the log must be checked again soon. */
    private boolean checkLog(final Catalog catalog, final int id, final List<Update> updates, final long nowNs)
    {
        final Replicas.Local replica = replicas.replica(id);
        if (replica != null && replica.isBusy())
        {
            return true;
        }
        final CatalogEntry entry = catalog.entry(id);
        if (entry == null)
        {
            if (replica != null && catalog.isDropped(id))
            {
                replicas.delete(id);
            }
            return false;
        }
        if (id != Catalog.ID &&
            (recoverer.recover(entry, catalog.recovery(id), replica, updates) || repairer.repair(entry, updates)))
        {
            return true;
        }
        final boolean isUnsafe = id == Catalog.ID && entry.actual().epoch() == catalog.unsafeEpoch();
        if (isUnsafe && !entry.isCreating())
        {
            replicas.change(id, entry.actual().epoch(), null);
        }
        final boolean isKeeping = keeper.keep(entry, replica, updates, nowNs);
        if (replica != null && id != Catalog.ID)
        {
            replicas.alter(entry);
            if (replica.isAdmitted() || catalog.recovery(id).order().firstEpoch() == 0)
            {
                replicas.confirm(id);
            }
        }
        if (replica != null && replica.isLeader())
        {
            mover.leaveStranded(entry, catalog.zones(), liveness.steady() & ~catalog.draining(), updates);
        }
        final boolean isMoving = replica != null && (replica.isLeader() ?
            mover.move(entry, replica, catalog.zones(), liveness.steady(), updates, nowNs) : !entry.isSettled());
        return isUnsafe || isKeeping || isMoving;
    }

    private boolean maySend(final long nowNs)
    {
        return request == null && nowNs - nextSendNs >= 0;
    }

    private void askRevision(final long nowNs)
    {
        if (!isRevisionKnown && maySend(nowNs))
        {
            isAsking = true;
            await(link.query(CatalogCodec.encode(new Request.Dropped(List.of())), Consistency.LINEARIZABLE));
        }
    }

    private void submit(final List<Update> updates)
    {
        await(link.submit(CatalogCodec.encode(new Request.Updates(updates))));
    }

    private void await(final CompletableFuture<byte[]> response)
    {
        request = response;
        final CompletableFuture<byte[]> unused = response.whenComplete((answer, failure) -> wake.run());
    }

    private void takeResponse(final long nowNs)
    {
        if (request == null || !request.isDone())
        {
            return;
        }
        final byte[] bytes = request.exceptionally(failure -> null).join();
        final boolean wasAsking = isAsking;
        request = null;
        isAsking = false;
        batchLimit = bytes == null ? Math.max(1, batchLimit / 4) : Math.min(MAX_UPDATES, batchLimit + 8);
        if (bytes == null)
        {
            removals.onFailed();
            isPlanDue = true;
            nextSendNs = nowNs + RETRY_NS;
            return;
        }
        start.onExists();
        updatedRevision = CatalogCodec.decodeAnswer(bytes).revision();
        if (wasAsking)
        {
            isRevisionKnown = true;
            leastRevision = Math.max(leastRevision, updatedRevision);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.agrona.concurrent.NanoClock;

import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.catalog.Catalog;
import io.synod.catalog.Replicas;
import io.synod.catalog.Salvage;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.ReplicaReport.Contents;
import io.synod.client.catalog.Site;
import io.synod.failure.Reason;
import io.synod.logs.LogPlan;
import io.synod.logs.NamedReplica;
import io.synod.logs.ReplicaManager;
import io.synod.member.membership.MemberControl;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.quorum.Membership;
import io.synod.transport.client.MemberOrder;

/**
 * Lets the catalog's agent inspect, open, delete, repair and recover the replicas of a {@link ReplicaManager}. Only the
 * agent's thread may call the methods of {@link Salvage}.
 */
final class LocalReplicas implements Replicas, Salvage
{
    private static final long RETRY_NS = 1_000_000_000L;

    private final int memberId;
    private final Site site;
    private final ReplicaManager manager;
    private final ReplicaImports imports;
    private final NamedLogs logs;
    private final Runnable wake;
    private final NanoClock clock;
    /** The logs that are being opened or deleted. */
    private final Map<Integer, CompletableFuture<Void>> busy = new ConcurrentHashMap<>();
    /** The logs whose new options could not be stored, with the time of the last attempt. */
    private final Map<Integer, Long> unstored = new ConcurrentHashMap<>();
    /** The pending reads that test whether a log is serving, by log id. Each waits while its log has no leader. */
    private final Map<Integer, CompletableFuture<?>> probes = new HashMap<>();

    /** {@code site} is the zone and priority from the node's options. */
    LocalReplicas(
        final int memberId, final Site site, final ReplicaManager manager, final ReplicaImports imports,
        final NamedLogs logs, final Runnable wake)
    {
        this.memberId = memberId;
        this.site = site;
        this.manager = manager;
        this.imports = imports;
        this.logs = logs;
        this.wake = wake;
        clock = manager.context().node().environment();
    }

    @Override
    public Local nodes()
    {
        return new Local(
            false, false, MemberSet.EMPTY, membershipOf(manager.nodesControl()), false,
            manager.nodes().get(Metric.HEARS), null, false);
    }

    private static LogMembership membershipOf(final MemberControl control)
    {
        final Membership members = control.membership();
        return members == null ? LogMembership.NONE :
            new LogMembership(members.epoch(), members.voters(), members.learners());
    }

    @Override
    public Site site()
    {
        final int priority = manager.nodesControl().priority(site.priority());
        return priority == site.priority() ? site : new Site(site.zone(), priority);
    }

    @Override
    public void confirm(final int id)
    {
        final NamedReplica log = manager.log(id);
        if (log != null)
        {
            log.control().hold().confirm();
        }
    }

    @Override
    public void alter(final CatalogEntry entry)
    {
        final int id = entry.id();
        final NamedReplica log = manager.log(id);
        if (log == null || busy.containsKey(id))
        {
            return;
        }
        final Long failedNs = unstored.get(id);
        if (!log.plan().options().equals(entry.options()) ||
            (failedNs != null && clock.nanoTime() - failedNs >= RETRY_NS))
        {
            unstored.put(id, clock.nanoTime());
            await(id, manager.alter(log, entry.options()).thenRun(() -> unstored.remove(id)));
        }
    }

    @Override
    public Collection<Integer> ids()
    {
        return manager.logs().stream().map(log -> log.plan().id()).toList();
    }

    @Override
    public Local replica(final int id)
    {
        final NamedReplica log = manager.log(id);
        // A dropped replica whose state machine blocks at startup would stay busy until it is deleted.
        if (busy.containsKey(id) && !(log != null && log.isStartupStuck() && imports.isDropped(id)))
        {
            return Local.BUSY;
        }
        if (log == null)
        {
            return imports.failed(id);
        }
        final Throwable fault = log.fault();
        // A replica that is still starting counts as busy, unless its log was dropped. A replica that was restored from
        // a backup waits for the log's other founders, so in a dropped log it would stay busy forever.
        if (fault == null && log.isRecovering() && !imports.isDropped(id))
        {
            return Local.BUSY;
        }
        final String cause = fault == null ? null : fault.getMessage() == null ? fault.toString() : fault.getMessage();
        return new Local(
            false, log.plan().isJoining(), log.plan().founders(), membershipOf(log.control()), log.isLeader(),
            log.metrics().get(Metric.HEARS), cause, log.isRemoved());
    }

    @Override
    public long stranded(final int id)
    {
        final NamedReplica log = manager.log(id);
        return log == null ? MemberSet.EMPTY : log.control().stranded();
    }

    @Override
    public String refusalOfReplica(final boolean isNewLog)
    {
        return manager.heap().refusalOfReplica(isNewLog);
    }

    @Override
    public void found(final CatalogEntry entry, final long founders)
    {
        await(entry.id(), imports.prepare(new LogPlan(entry.id(), entry.name(), founders, false, entry.options()))
            .thenCompose(manager::reopen));
        final NamedReplica log = manager.log(entry.id());
        if (log != null && entry.wanted().leader() == memberId)
        {
            log.control().leadFirst();
        }
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        await(
            entry.id(), manager.reopen(new LogPlan(entry.id(), entry.name(), MemberSet.EMPTY, true, entry.options())));
    }

    @Override
    public void delete(final int id)
    {
        unstored.remove(id);
        imports.forget(id);
        await(id, manager.delete(id));
    }

    /**
     * Marks a log as busy until a change completes. Ignores the outcome, because the manager reports failures and the
     * replica's state shows them.
     */
    private void await(final int id, final CompletableFuture<Void> change)
    {
        busy.put(id, change);
        final CompletableFuture<Void> unused = change.whenComplete((done, failure) ->
        {
            busy.remove(id, change);
            if (failure == null)
            {
                wake.run();
            }
        });
    }

    @Override
    public void change(final int id, final int epoch, final MemberOrder order)
    {
        final NamedReplica log = manager.log(id);
        if (log != null)
        {
            log.change(epoch, order);
        }
    }

    @Override
    public boolean isDamaged(final int id)
    {
        final NamedReplica log = manager.log(id);
        return log != null && log.isDamaged();
    }

    @Override
    public boolean isServing(final CatalogEntry entry)
    {
        final CompletableFuture<?> probe = probes.computeIfAbsent(entry.id(), id -> probe(entry));
        return probe.isDone() && probes.remove(entry.id(), probe) && !probe.isCompletedExceptionally();
    }

    private CompletableFuture<?> probe(final CatalogEntry entry)
    {
        // Any lookup is a linearizable read of the catalog.
        return entry.id() == Catalog.ID ? logs.find("any") : logs.logAsync(entry.name()).thenCompose(log ->
            log.logId() == entry.id() ? log.endSequence() :
            CompletableFuture.failedFuture(new SynodException(Reason.NO_SUCH_LOG, "the log was dropped")));
    }

    @Override
    public void setAside(final int id, final String cause)
    {
        await(id, manager.salvage().setAside(id, cause));
    }

    @Override
    public Collection<Integer> leftovers()
    {
        return manager.salvage().leftovers();
    }

    @Override
    public void discardLeftovers(final int id)
    {
        if (!busy.containsKey(id))
        {
            await(id, manager.salvage().discardLeftovers(id));
        }
    }

    @Override
    public void stop(final int id, final String cause)
    {
        manager.log(id).fail(new SynodException(Reason.CLUSTER_REPLACED, cause));
    }

    @Override
    public CompletableFuture<Contents> inspect(final int id)
    {
        return manager.salvage().inspect(id,
            survivor -> new Contents(survivor.chainBallot(), survivor.lastSequence(), survivor.certainSequence()));
    }

    @Override
    public void continueAlone(final CatalogEntry entry, final int epoch)
    {
        await(entry.id(), manager.salvage().continueAlone(
            new LogPlan(entry.id(), entry.name(), MemberSet.of(memberId), false, entry.options()), epoch));
    }
}

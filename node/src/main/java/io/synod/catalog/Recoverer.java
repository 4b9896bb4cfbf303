// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.synod.LogSurvivors.State;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.LogNames;
import io.synod.client.catalog.Recovery;
import io.synod.client.catalog.ReplicaReport;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;
import io.synod.support.Causes;

/**
 * Does this node's part in the {@link Recovery} of logs that have lost their majority. It reports what its replicas
 * contain, continues a log if this node is the chosen survivor, and retires replicas from before the recovery.
 */
final class Recoverer
{
    private static final int MAX_CAUSE_LENGTH = 300;

    /** A read of a replica's files, started for one inquiry. */
    private record Inspection(long round, CompletableFuture<ReplicaReport.Contents> contents)
    {
    }

    private final int nodeId;
    private final Salvage salvage;
    private final Map<Integer, Inspection> inspections = new HashMap<>();
    /** For each log, the {@code firstEpoch} of the last recovery order that this process has tried to carry out. */
    private final Map<Integer, Integer> attempts = new HashMap<>();

    Recoverer(final int nodeId, final Salvage salvage)
    {
        this.nodeId = nodeId;
        this.salvage = salvage;
    }

    /** On the catalog's leader: ends an inquiry when further responses cannot arrive, or cannot matter. */
    static void conclude(
        final CatalogEntry entry, final Recovery recovery, final long running, final List<Update> updates)
    {
        final long awaited = entry.actual().members() & running & ~recovery.inquiry().responders();
        if (recovery.inquiry().isOpen() && (awaited == MemberSet.EMPTY || recovery.hasMajority(entry)))
        {
            updates.add(new Update.Conclude(entry.id(), recovery.inquiry().round()));
        }
    }

    /**
     * Performs the next step for one log.
     *
     * @param local null if the log has no replica here; never busy.
     * @return whether the recovery controls the replica, so that nothing else may open, move or delete it.
     */
    boolean recover(
        final CatalogEntry entry, final Recovery recovery, final Replicas.Local local, final List<Update> updates)
    {
        final boolean isObsolete = local != null && recovery.isObsolete(local.membership());
        if (!recovery.isPending(entry))
        {
            if (isObsolete || mayBeObsolete(entry, recovery, local))
            {
                salvage.setAside(entry.id(), "is obsolete, because the log was recovered from another replica");
                return true;
            }
            respond(entry, recovery.inquiry(), local, updates);
            return false;
        }
        final Recovery.Order order = recovery.order();
        final boolean isContinued = local != null && local.isAdmitted() && !isObsolete;
        if (order.survivor() == nodeId && !isContinued && attempts.getOrDefault(entry.id(), 0) != order.firstEpoch())
        {
            attempts.put(entry.id(), order.firstEpoch());
            salvage.continueAlone(entry, order.firstEpoch());
            return true;
        }
        if (isObsolete && local.fault() == null)
        {
            // Stop an old replica, so that it decides no more commands. Keep its files, which may be needed if the
            // survivor fails too.
            salvage.stop(entry.id(), "the log is being recovered from member " + order.survivor() + ". If that " +
                "member is lost too, run 'synod log recover " + entry.name() + "' again");
        }
        if (order.survivor() == nodeId && local != null && local.fault() != null && order.failure().isEmpty())
        {
            updates.add(new Update.Stall(entry.id(), order.firstEpoch(), printable(local.fault())));
        }
        respond(entry, recovery.inquiry(), local, updates);
        return !isContinued;
    }

    /**
     * Whether a failed replica may predate the recovery, and so must be set aside instead of deleted. Its epoch is
     * unknown because it cannot open, but it may contain commands that the survivor lacked. Returns false for a replica
     * that failed while joining if an older directory of the log is already set aside. Setting the replica aside would
     * overwrite that directory.
     */
    private boolean mayBeObsolete(final CatalogEntry entry, final Recovery recovery, final Replicas.Local local)
    {
        return recovery.order().firstEpoch() > 0 && local != null && local.fault() != null && !local.isAdmitted() &&
            !MemberSet.contains(entry.nodes(), nodeId) &&
            !(local.isJoining() && salvage.leftovers().contains(entry.id()));
    }

    private void respond(
        final CatalogEntry entry,
        final Recovery.Inquiry inquiry,
        final Replicas.Local local,
        final List<Update> updates)
    {
        if (!inquiry.isOpen() || !MemberSet.contains(entry.actual().members() & ~inquiry.responders(), nodeId))
        {
            inspections.remove(entry.id());
            return;
        }
        final CompletableFuture<ReplicaReport.Contents> contents = inspections.compute(entry.id(), (id, last) ->
            last != null && last.round() == inquiry.round() ? last :
            new Inspection(inquiry.round(), inspect(id, local))).contents();
        if (contents.isDone())
        {
            updates.add(new Update.Respond(entry.id(), inquiry.round(), findingOf(entry, local, contents)));
        }
    }

    /** Reads the replica's files. That is slow, so it is skipped if the replica is empty or hears a majority. */
    private CompletableFuture<ReplicaReport.Contents> inspect(final int id, final Replicas.Local local)
    {
        final boolean isNeedless = local != null && local.fault() == null && (!local.isAdmitted() ||
            2 * MemberSet.size(local.heard() & local.membership().voters()) >
            MemberSet.size(local.membership().voters()));
        return isNeedless ? CompletableFuture.completedFuture(ReplicaReport.Contents.UNKNOWN) : salvage.inspect(id);
    }

    private ReplicaReport findingOf(
        final CatalogEntry entry, final Replicas.Local local, final CompletableFuture<ReplicaReport.Contents> inspected)
    {
        final ReplicaReport.Contents contents = inspected.exceptionally(ex -> ReplicaReport.Contents.UNKNOWN).join();
        if (local == null)
        {
            // The files may exist even without a replica. If a directory's plan file (the log's name and options) is
            // damaged, no replica is opened until that file is rewritten.
            return new ReplicaReport(
                nodeId, inspected.isCompletedExceptionally() ? State.EMPTY : State.STOPPED, LogMembership.NONE,
                MemberSet.EMPTY, contents, "");
        }
        if (local.fault() != null)
        {
            return new ReplicaReport(
                nodeId, salvage.isDamaged(entry.id()) ? State.DAMAGED : State.STOPPED, local.membership(),
                MemberSet.EMPTY, contents, printable(local.fault()));
        }
        final String problem = inspected.handle((done, ex) ->
            ex == null ? "" : printable(String.valueOf(Causes.unwrap(ex)))).join();
        return local.isAdmitted() ?
            new ReplicaReport(nodeId, State.RUNNING, local.membership(), local.heard(), contents, problem) :
            new ReplicaReport(
                nodeId, State.EMPTY, LogMembership.NONE, MemberSet.EMPTY, ReplicaReport.Contents.UNKNOWN, "");
    }

    private static String printable(final String cause)
    {
        return LogNames.printable(cause, MAX_CAUSE_LENGTH);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.synod.LogSurvivors;
import io.synod.protocol.MemberSet;

/**
 * What the catalog records about the recovery of a log that has lost its majority: the last <i>inquiry</i>, which asks
 * each node what its replica contains, and the last <i>order</i> to continue the log from one survivor. The catalog's
 * state machine calls these methods, so a later release must not change their results.
 *
 * @param inquiry {@link Inquiry#NONE} before the first inquiry, and after an order.
 */
public record Recovery(Inquiry inquiry, Order order)
{
    public static final Recovery NONE = new Recovery(Inquiry.NONE, Order.NONE);

    /**
     * @param round  the revision at which the inquiry began.
     * @param epoch the epoch of the log's recorded membership at that time.
     * @param isOpen whether a running node has yet to respond.
     */
    public record Inquiry(long round, int epoch, boolean isOpen, List<ReplicaReport> findings)
    {
        public static final Inquiry NONE = new Inquiry(0, 0, false, List.of());

        public long responders()
        {
            return findings.stream().mapToLong(finding -> MemberSet.of(finding.node()))
                .reduce(MemberSet.EMPTY, (some, others) -> some | others);
        }
    }

    /**
     * @param token      a random number from the client, so that a repeated request has no second effect.
     * @param firstEpoch the first epoch of the continued log. Every replica with a lower epoch is obsolete.
     * @param failure why the survivor could not continue the log; empty if it has not failed.
     */
    public record Order(long token, int survivor, int firstEpoch, String failure)
    {
        public static final Order NONE = new Order(0, MemberSet.NOBODY, 0, "");
    }

    /** Returns whether an order is in progress. It ends when the survivor reports that it has continued the log. */
    public boolean isPending(final CatalogEntry entry)
    {
        return entry.actual().epoch() < order.firstEpoch();
    }

    /** Returns whether a replica with this membership predates the order. */
    public boolean isObsolete(final LogMembership membership)
    {
        return membership.epoch() > 0 && membership.epoch() < order.firstEpoch();
    }

    /** Whether the inquiry found a majority of voters. Stopped replicas count: they vote again after a restart. */
    public boolean hasMajority(final CatalogEntry entry)
    {
        LogMembership newest = isPending(entry) ? LogMembership.NONE : entry.actual();
        long votes = MemberSet.EMPTY;
        for (final ReplicaReport finding : inquiry.findings())
        {
            if (!isObsolete(finding.membership()))
            {
                newest = finding.membership().epoch() > newest.epoch() ? finding.membership() : newest;
                votes |= finding.state() == LogSurvivors.State.STOPPED ?
                    MemberSet.of(finding.node()) & ~entry.absent() : finding.heard();
            }
        }
        return 2 * MemberSet.size(votes & newest.voters()) > MemberSet.size(newest.voters());
    }

    public Recovery asked(final long round, final CatalogEntry entry)
    {
        return new Recovery(new Inquiry(round, entry.actual().epoch(), true, List.of()), order);
    }

    /** Returns this object if the update is repeated or out of date. */
    public Recovery with(final Update.OfRecovery update)
    {
        if (update instanceof Update.Respond respond && isOpenIn(respond.round()) &&
            !MemberSet.contains(inquiry.responders(), respond.finding().node()))
        {
            return new Recovery(new Inquiry(inquiry.round(), inquiry.epoch(), true,
                Stream.concat(inquiry.findings().stream(), Stream.of(respond.finding())).toList()), order);
        }
        if (update instanceof Update.Conclude conclude && isOpenIn(conclude.round()))
        {
            return new Recovery(new Inquiry(inquiry.round(), inquiry.epoch(), false, inquiry.findings()), order);
        }
        return update instanceof Update.Stall stall && stall.firstEpoch() == order.firstEpoch() ?
            new Recovery(inquiry, new Order(order.token(), order.survivor(), order.firstEpoch(), stall.cause())) : this;
    }

    private boolean isOpenIn(final long round)
    {
        return inquiry.isOpen() && inquiry.round() == round;
    }

    /**
     * Returns whether a recovery request is valid. It must refer to the last inquiry. That inquiry must have found that
     * the log has no majority, and that the requested survivor has a usable replica.
     */
    public boolean allows(final Request.Recover request, final CatalogEntry entry)
    {
        return !inquiry.isOpen() && inquiry.round() == request.round() && inquiry.epoch() == entry.actual().epoch() &&
            !hasMajority(entry) && inquiry.findings().stream()
            .anyMatch(finding -> finding.node() == request.survivor() && finding.replica().isUsable());
    }

    /**
     * Records the order, with a first epoch that is two above the highest known one. A leader starts a membership
     * change only from the membership that the catalog has recorded. So an old replica is at most one epoch ahead of
     * the catalog, and cannot reach the order's epoch.
     */
    public Recovery ordered(final Request.Recover request, final CatalogEntry entry)
    {
        final int highest = inquiry.findings().stream().mapToInt(finding -> finding.membership().epoch())
            .reduce(Math.max(entry.actual().epoch(), order.firstEpoch()), Math::max);
        return new Recovery(Inquiry.NONE, new Order(request.token(), request.survivor(), highest + 2, ""));
    }

    /**
     * Lists the replicas, starting with the best one to continue from. A replica ranks last if it lacks a command that
     * another knows to be decided, even if it followed a newer leader. Such a replica was still catching up, or is
     * damaged.
     */
    public LogSurvivors survivors(final CatalogEntry entry)
    {
        final long certain = inquiry.findings().stream().mapToLong(finding -> finding.contents().certainSequence())
            .reduce(0, Math::max);
        final Comparator<ReplicaReport> recency = Comparator
            .comparing((ReplicaReport finding) -> finding.contents().lastSequence() >= certain)
            .thenComparing(finding -> finding.membership().epoch() >= order.firstEpoch() && isPending(entry))
            .thenComparingLong(finding -> finding.contents().chainBallot())
            .thenComparingLong(finding -> finding.contents().lastSequence())
            .thenComparing(finding -> finding.state() == LogSurvivors.State.RUNNING);
        final List<LogSurvivors.Replica> replicas = new ArrayList<>(inquiry.findings().stream()
            .sorted(recency.reversed().thenComparingInt(ReplicaReport::node)).map(ReplicaReport::replica).toList());
        final boolean hasMajority = hasMajority(entry);
        final long silent = hasMajority ? MemberSet.EMPTY : entry.actual().members() & ~inquiry.responders();
        for (int node = MemberSet.first(silent); node != MemberSet.NOBODY; node = MemberSet.next(silent, node))
        {
            replicas.add(new LogSurvivors.Replica(
                node, LogSurvivors.State.UNREACHABLE, LogSurvivors.UNKNOWN, LogSurvivors.UNKNOWN, ""));
        }
        return new LogSurvivors(entry.info(), hasMajority, replicas);
    }
}

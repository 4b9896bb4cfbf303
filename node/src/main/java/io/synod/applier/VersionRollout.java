// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;

import io.synod.machine.VersionedPart;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;

/**
 * Activates new versions of the state machines while this member leads; see {@code
 * docs/internals/machine-versions.md}. As long as its code has a version that is not active, it polls the members in
 * rounds, and proposes the activation when all have answered one round with the same version. Otherwise it sends and
 * allocates nothing. Runs on the replica thread.
 */
public final class VersionRollout extends VersionReplies
{
    /** The peer schema from which members can run {@link VersionedPart#current}. */
    private static final int UPGRADED_SCHEMA = 8;

    private static final long ROUND_NS = 1_000_000_000L;

    /** While a new log's first command may be waiting, silent members are asked again at this interval. */
    private static final long REPEAT_NS = 50_000_000L;

    /** How long after its election a leader makes a new log's first command wait for silent members. */
    private static final long FIRST_WAIT_NS = 3_000_000_000L;

    /** How long an operator's request stays in effect. The operator's client repeats it. */
    private static final long ORDER_NS = 1_000_000_000L;

    /** How often a sleeping leader checks whether its applier has caught up. */
    private static final long APPLIER_REST_NS = 10_000_000L;

    private final ApplierMailbox mailbox;
    private final Replica replica;
    private final ReplicaView view;
    private final IntUnaryOperator schemaVersions;
    private final BooleanSupplier isLevelCurrent;
    private final VersionTally[] tallies;
    private final MigrationGate migrations;

    private long ballot = Ballot.NONE;
    private long electedNs;

    /** The active versions are known once the applier has reached this slot, the log's end at the election. */
    private long electedSlot;
    private long round;
    private long roundNs;
    private int roundEpoch;
    private long askedNs;
    private long workedNs;
    private boolean isOrderNew;
    private long orderedUntilNs;
    private boolean isCommandWaiting;

    /** Whether an activation waits for space in the window, which a steady load of commands would never leave. */
    private boolean isWindowFull;

    /** See {@link MachineBridge} for the functions. */
    VersionRollout(
        final ApplierMailbox mailbox,
        final Replica replica,
        final PeerIdentity identity,
        final FrameSink sink,
        final IntUnaryOperator schemaVersions,
        final BooleanSupplier isLevelCurrent)
    {
        super(identity, sink, mailbox.versions(), mailbox.isActivationAutomatic());
        this.mailbox = mailbox;
        this.replica = replica;
        this.schemaVersions = schemaVersions;
        this.isLevelCurrent = isLevelCurrent;
        view = replica.view();
        tallies = mailbox.versions().stream().map(VersionTally::new).toArray(VersionTally[]::new);
        migrations = new MigrationGate(mailbox, replica);
    }

    /** Lets this leader activate versions for a moment, even if members have {@code machineVersions=manual}. */
    public void onOrder()
    {
        isOrderNew = replica.role() == Role.LEADER && isAnyPending();
    }

    /** Holds a client's command back if an activation must precede it. Returns whether it did. */
    public boolean tryHoldCommand()
    {
        if (!isAnyPending() || replica.role() != Role.LEADER)
        {
            return false;
        }
        followBallot();
        if (migrations.isHolding())
        {
            return true;
        }
        boolean holds = false;
        for (final VersionTally tally : tallies)
        {
            holds |= isFirst(tally) && !tally.anyDiffers(view.membership().members());
        }
        isCommandWaiting |= holds;
        return holds || isWindowFull;
    }

    private boolean isAnyPending()
    {
        for (final VersionTally tally : tallies)
        {
            if (tally.part.isPending())
            {
                return true;
            }
        }
        return false;
    }

    private void followBallot()
    {
        if (ballot != replica.leaderBallot())
        {
            ballot = replica.leaderBallot();
            electedNs = workedNs;
            electedSlot = view.proposedThrough();
            roundNs = workedNs - ROUND_NS;
            orderedUntilNs = workedNs;
            isCommandWaiting = false;
            isWindowFull = false;
            for (final VersionTally tally : tallies)
            {
                tally.beginBallot();
                migrations.release(tally.part);
            }
        }
    }

    /** Whether a state machine has yet to get its first version, in a log without commands. */
    private boolean isFirst(final VersionTally tally)
    {
        return tally.isOpen() && tally.part.active() == 0 && !view.hasLeaderCommands();
    }

    private boolean isOrdered()
    {
        return orderedUntilNs - workedNs > 0;
    }

    private boolean isDue(final VersionTally tally)
    {
        return tally.isOpen() && (isAutomatic || isOrdered() || isFirst(tally));
    }

    private boolean isApplierBehind()
    {
        return mailbox.snapshots().appliedThrough() < electedSlot;
    }

    int work(final long nowNs)
    {
        workedNs = nowNs;
        migrations.work(nowNs);
        isWindowFull = false;
        if (!isAnyPending() || replica.role() != Role.LEADER)
        {
            isOrderNew = false;
            return 0;
        }
        followBallot();
        if (isOrderNew)
        {
            isOrderNew = false;
            orderedUntilNs = nowNs + ORDER_NS;
        }
        if (isApplierBehind())
        {
            return 0;
        }
        final boolean isNewRound = nowNs - roundNs >= ROUND_NS || roundEpoch != view.currentMembership().epoch();
        if (isNewRound)
        {
            beginRound(nowNs);
        }
        final boolean isRepeatDue = nowNs - askedNs >= REPEAT_NS;
        int workCount = 0;
        for (final VersionTally tally : tallies)
        {
            if (isDue(tally))
            {
                workCount += isNewRound || isRepeatDue && isUrgent(tally) ? ask(tally) : 0;
                workCount += mayActivate(tally) && migrations.checkMayPropose(tally.part, nowNs) ? propose(tally) : 0;
            }
        }
        return workCount;
    }

    /** Whether a client may be waiting for the activation. */
    private boolean isUrgent(final VersionTally tally)
    {
        return isOrdered() || isFirst(tally) && workedNs - electedNs < FIRST_WAIT_NS;
    }

    private void beginRound(final long nowNs)
    {
        round++;
        roundNs = nowNs;
        roundEpoch = view.currentMembership().epoch();
        for (final VersionTally tally : tallies)
        {
            tally.beginRound();
        }
    }

    private int ask(final VersionTally tally)
    {
        askedNs = workedNs;
        int sent = 0;
        final long silent = tally.silent(view.membership().members());
        for (int id = MemberSet.first(silent); id != MemberSet.NOBODY; id = MemberSet.next(silent, id))
        {
            if (id == replica.memberId())
            {
                tally.onReport(id, reportOf(tally.part, id), hashFor(tally.part, id));
            }
            else if (schemaVersions.applyAsInt(id) >= 0)
            {
                sent += channel.sendVersionPoll(id, new Poll(ballot, round, tally.part.key())) ? 1 : 0;
            }
        }
        return sent;
    }

    @Override
    boolean checkMayReport(final VersionedPart part)
    {
        return migrations.pollTrial(part, workedNs);
    }

    @Override
    public void onVersionReport(final int from, final Poll poll, final Report report)
    {
        if (poll.ballot() != ballot || poll.round() != round)
        {
            return;
        }
        for (final VersionTally tally : tallies)
        {
            if (tally.part.key() == poll.key() && tally.onReport(from, report, hashFor(tally.part, from)))
            {
                mailbox.report(new IllegalStateException("version " + report.supported() + " of " + tally.part +
                    " is not activated, because members " + replica.memberId() + " and " + from + " have different " +
                    "definitions of it: deploy the same code on all members"));
            }
        }
    }

    private boolean mayActivate(final VersionTally tally)
    {
        final long members = view.membership().members();
        if (tally.allAgree(members))
        {
            return !tally.anyIsManual() || isOrdered() || isFirst(tally);
        }
        return isFirst(tally) && isCommandWaiting && workedNs - electedNs >= FIRST_WAIT_NS &&
            !tally.anyDiffers(members) && tally.majorityAgrees(view.currentMembership().voters());
    }

    @Override
    boolean isUpgraded(final int member)
    {
        return member == replica.memberId() || schemaVersions.applyAsInt(member) >= UPGRADED_SCHEMA;
    }

    /** The feature level also speaks for silent replicas, and for members that may get a replica later. */
    private boolean areAllUpgraded()
    {
        final long members = view.membership().members();
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            if (schemaVersions.applyAsInt(id) >= 0 && !isUpgraded(id))
            {
                return false;
            }
        }
        return isLevelCurrent.getAsBoolean();
    }

    private int propose(final VersionTally tally)
    {
        final VersionedPart.Definition definition = areAllUpgraded() ? tally.part.current() : tally.part.previous();
        final long result = replica.activateVersion(definition.activation());
        isWindowFull |= result == Proposal.WINDOW_FULL;
        tally.isProposed = result > 0;
        if (tally.isProposed)
        {
            migrations.release(tally.part);
        }
        return tally.isProposed ? 1 : 0;
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        return Math.min(migrations.restNs(), pollsRestNs());
    }

    private long pollsRestNs()
    {
        if (!isAnyPending() || replica.role() != Role.LEADER)
        {
            return Replica.UNTIL_WOKEN;
        }
        if (ballot != replica.leaderBallot() || isOrderNew || isWindowFull)
        {
            return 0;
        }
        if (isApplierBehind())
        {
            return APPLIER_REST_NS;
        }
        long restNs = Replica.UNTIL_WOKEN;
        for (final VersionTally tally : tallies)
        {
            if (isDue(tally))
            {
                restNs = Math.min(restNs, isUrgent(tally) ? REPEAT_NS : Math.max(0, roundNs + ROUND_NS - workedNs));
            }
        }
        return restNs;
    }
}

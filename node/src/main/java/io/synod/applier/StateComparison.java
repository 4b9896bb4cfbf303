// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.Objects;

import org.agrona.DirectBuffer;

import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.Divergence;
import io.synod.machine.DivergenceDetector;
import io.synod.protocol.MemberSet;
import io.synod.transport.SampleInbox;
import io.synod.transport.StateDigests;

/**
 * The applier thread's part of comparing states ({@code docs/internals/machine-health.md}): samples an idle state,
 * exchanges digests with the peers, publishes the differences, and stops this member if a majority outvotes it.
 */
final class StateComparison
{
    /** The log counts as idle after this time without entries. */
    private static final long IDLE_NS = 200_000_000L;
    /** An idle state is sampled again at this interval, in case something other than the log has changed it. */
    private static final long RESAMPLE_NS = 1_000_000_000L;
    /** The shortest time between two samples that a waiting member needs. It protects the ring of samples. */
    private static final long URGENT_NS = 100_000_000L;
    /** How long an outvoted member keeps exchanging digests, so that it and its peers can name the cause. */
    private static final long LINGER_NS = 1_000_000_000L;

    private final Applier applier;
    private final DigestHistory history;
    private final ApplierMailbox mailbox;
    private final MachineHealth health;
    private final DivergenceReports divergences;
    private final int memberId;
    private final DivergenceDetector detector;
    private final DigestSender sender;
    private final long[] window = new long[StateDigests.MAX_DIGESTS];
    /** Null until the member has caught up with the current state. */
    private MachineHealth.CatchUpPoint caughtUp;
    private int exchanges;
    private long seenSlot = -1;
    private long changedNs;
    private long sampledNs;
    private long sampleDueNs;
    private long comparedSamples;
    private long stopNs;
    private boolean isIdle;
    private boolean isSampleWanted;
    private boolean hasNewSamples;
    /** The peers whose divergence is in the error log, and the command that it names. */
    private long reportedPeers = MemberSet.EMPTY;
    private long reportedSequence;

    StateComparison(
        final Applier applier,
        final DigestHistory history,
        final ApplierMailbox mailbox,
        final DivergenceReports divergences,
        final int memberId,
        final long nowNs)
    {
        this.applier = applier;
        this.history = history;
        this.mailbox = mailbox;
        this.divergences = divergences;
        this.memberId = memberId;
        health = mailbox.health();
        detector = new DivergenceDetector(history);
        sender = new DigestSender(history, mailbox.outbox());
        sampledNs = nowNs - URGENT_NS;
        // The id only has to differ from this member's previous one.
        health.stateId = nowNs | 1;
    }

    /** Called when a peer's snapshot has replaced the state. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only this thread writes
    void onRestored()
    {
        caughtUp = null;
        detector.onRestored();
        detector.compareFrom(Long.MAX_VALUE);
        sender.sendFrom(Long.MAX_VALUE);
        sender.repeatSamples(true);
        health.agreeing = 0;
        health.stateId = health.stateId + 2;
    }

    /** Called after queries have run. A faulty query may have changed the state. */
    void onQueries()
    {
        if (sampleDueNs - sampledNs > IDLE_NS && isIdle)
        {
            sampleDueNs = sampledNs + IDLE_NS;
        }
    }

    /** Whether the last call of {@link #work} found the log idle. */
    boolean isIdle()
    {
        return isIdle;
    }

    void onDigests(final int from, final DirectBuffer buffer, final int index, final int length)
    {
        final int count = DigestMessage.read(buffer, index, length, window);
        detector.onDigests(from, DigestMessage.lastSequence(buffer, index), window, count);
    }

    void onSample(final int from, final DirectBuffer buffer, final int index, final int length)
    {
        final long stateId = buffer.getLong(index + SampleInbox.STATE_ID_OFFSET);
        final long slot = buffer.getLong(index + SampleInbox.SLOT_OFFSET);
        final long sequence = buffer.getLong(index + SampleInbox.SEQUENCE_OFFSET);
        for (int at = index + SampleInbox.PARTS_OFFSET; at < index + length; at += SampleInbox.PART_LENGTH)
        {
            detector.onSample(from, stateId, slot, sequence, buffer.getLong(at), buffer.getLong(at + Long.BYTES));
        }
        hasNewSamples = true;
        isSampleWanted |= buffer.getLong(index + SampleInbox.WANTS_ANSWER_OFFSET) != 0;
    }

    /** {@code mayUseMachine} is false while a snapshot reads the live state. */
    int work(final long nowNs, final long decided, final boolean mayUseMachine)
    {
        stopIfDue(nowNs);
        final long members = health.members;
        if (MemberSet.size(members) < 2)
        {
            isIdle = true;
            health.divergence = null;
            return 0;
        }
        detector.members(members);
        followReplica();
        final boolean hasMoved = seenSlot != applier.appliedThrough();
        if (hasMoved)
        {
            seenSlot = applier.appliedThrough();
            changedNs = nowNs;
            sampleDueNs = nowNs + IDLE_NS;
        }
        isIdle = nowNs - changedNs >= IDLE_NS;
        if (mayUseMachine && applier.isBetweenEntries() && isSampleDue(nowNs, decided))
        {
            sample(nowNs);
        }
        final int digests = sender.sendDigests(isIdle);
        final int samples = sender.sendSamples(health.stateId);
        if (samples > 0 || isIdle && digests > 0)
        {
            mailbox.outbox().needReplica();
        }
        compare(nowNs);
        // A named log's applier runs only for a while after its last work, and must still sample the idle state.
        return digests + samples + sender.sendRepeated(nowNs) +
            ((hasMoved || health.isOutvoted) && mailbox.isSmall() ? 1 : 0);
    }

    private void followReplica()
    {
        final MachineHealth.CatchUpPoint point = health.caughtUp;
        if (caughtUp == null && point != null && point.stateId() == health.stateId)
        {
            // Earlier commands may have gone to a part of a composite state machine that this member no longer runs.
            // The digest of the next command covers the timers that fired before it, so it may include that part too.
            caughtUp = point;
            final long first = point.sequence() == 0 ? 1 : point.sequence() + 2;
            detector.compareFrom(first);
            sender.sendFrom(first);
            hasNewSamples = true;
        }
        if (exchanges != health.exchanges)
        {
            exchanges = health.exchanges;
            isSampleWanted = true;
            sender.repeatSamples(true);
        }
    }

    private boolean isSampleDue(final long nowNs, final long decided)
    {
        final boolean isUrgent = isSampleWanted || !health.mayAnswer() && seenSlot >= decided;
        return nowNs - sampleDueNs >= 0 || isUrgent && nowNs - sampledNs >= URGENT_NS;
    }

    private void sample(final long nowNs)
    {
        final long limit = history.samples().limit();
        if (applier.sample() && history.samples().limit() == limit)
        {
            // The state has changed without an entry. The peers' states may have too, so only new samples count.
            detector.forgetSamples();
            sender.repeatSamples(true);
        }
        if (isSampleWanted)
        {
            isSampleWanted = false;
            sender.repeatSamples(false);
        }
        sampledNs = nowNs;
        sampleDueNs = nowNs + RESAMPLE_NS;
    }

    private void compare(final long nowNs)
    {
        detector.compareCommands();
        if (hasNewSamples || comparedSamples != history.samples().limit())
        {
            hasNewSamples = false;
            comparedSamples = history.samples().limit();
            detector.compareSamples();
        }
        if (detector.outvotedAt() != DivergenceDetector.NONE && !health.isOutvoted)
        {
            stopNs = nowNs + LINGER_NS;
            health.isOutvoted = true;
            mailbox.outbox().needReplica();
        }
        final int agreeing = caughtUp == null ? 0 : detector.agreeingFrom(caughtUp.slot());
        if (agreeing != health.agreeing)
        {
            health.agreeing = agreeing;
            mailbox.outbox().needReplica();
        }
        final Divergence divergence = detector.divergence();
        if (!Objects.equals(divergence, health.divergence))
        {
            if ((peersOf(divergence) & ~peersOf(health.divergence)) != MemberSet.EMPTY)
            {
                sender.repeatDigests(nowNs);
            }
            health.divergence = divergence;
            mailbox.outbox().needReplica();
            report(divergence);
        }
    }

    private static long peersOf(final Divergence divergence)
    {
        return divergence == null ? MemberSet.EMPTY : divergence.peers();
    }

    private void stopIfDue(final long nowNs)
    {
        if (health.isOutvoted && nowNs - stopNs >= 0)
        {
            throw divergences.report(memberId, detector.outvotedAt(), "this member is stopped, because a majority " +
                "has another state. Check that it runs the same code as the others; if it stops again, replace it " +
                "(see \"Diverged state machines\" in the manual)");
        }
    }

    private void report(final Divergence divergence)
    {
        final long outvoted = divergence != null && divergence.isBacked() ? divergence.peers() : MemberSet.EMPTY;
        if (outvoted != MemberSet.EMPTY && divergence.sequence() != reportedSequence)
        {
            reportedSequence = divergence.sequence();
            reportedPeers = MemberSet.EMPTY;
        }
        final long news = outvoted & ~reportedPeers;
        reportedPeers = outvoted;
        for (int peer = MemberSet.first(news); peer != MemberSet.NOBODY; peer = MemberSet.next(news, peer))
        {
            mailbox.report(
                divergences.report(peer, divergence.sequence(), "a majority, this member included, has another state"));
        }
    }
}

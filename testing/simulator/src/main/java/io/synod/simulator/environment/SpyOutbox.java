// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;
import io.synod.simulator.check.MemberChecker;

/**
 * Wraps a member's outbox. It may crash the member at each send, and checks promises and accepts against the member's
 * durable state.
 */
public record SpyOutbox(
    int memberId,
    Outbox outbox,
    Journal journal,
    CrashPoint crashPoint,
    MemberChecker checker,
    SimNetwork network,
    Trace trace) implements Outbox
{
    @Override
    public boolean sendPrepare(final int to, final long ballot, final long fromSlot)
    {
        crashPoint.onCall();
        checker.usesBallot(ballot);
        return outbox.sendPrepare(to, ballot, fromSlot);
    }

    @Override
    public boolean sendPromise(final int to, final long ballot, final PromisePart part)
    {
        crashPoint.onCall();
        trace.sendPromise(memberId, ballot, part);
        checker.onSendPromise(ballot, part);
        return outbox.sendPromise(to, ballot, part);
    }

    @Override
    public boolean sendAccept(
        final int to,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        crashPoint.onCall();
        checker.usesBallot(ballot);
        return outbox.sendAccept(to, ballot, chainFrom, recoveryEnd, decidedThrough, entry);
    }

    @Override
    public boolean sendReAccept(
        final int to,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        crashPoint.onCall();
        checker.usesBallot(ballot);
        return outbox.sendReAccept(to, ballot, chainFrom, recoveryEnd, decidedThrough, entry);
    }

    @Override
    public boolean sendAccepted(final int to, final long ballot, final long acceptedThrough)
    {
        crashPoint.onCall();
        trace.sendAccepted(memberId, ballot, acceptedThrough);
        checker.onSendAccepted(ballot, acceptedThrough);
        checker.checkReadable(ballot, acceptedThrough, journal);
        return outbox.sendAccepted(to, ballot, acceptedThrough);
    }

    @Override
    public boolean sendLeaderVote(final int to, final long ballot, final long acceptedThrough)
    {
        crashPoint.onCall();
        trace.sendLeaderVote(memberId, ballot, acceptedThrough);
        checker.onSendAccepted(ballot, acceptedThrough);
        checker.checkReadable(ballot, acceptedThrough, journal);
        return outbox.sendLeaderVote(to, ballot, acceptedThrough);
    }

    @Override
    public boolean sendGap(final int to, final long ballot, final long expectedSlot, final boolean isReport)
    {
        crashPoint.onCall();
        return outbox.sendGap(to, ballot, expectedSlot, isReport && network.isMeasured());
    }

    @Override
    public boolean sendNack(final int to, final long ballot, final long promisedBallot)
    {
        crashPoint.onCall();
        return outbox.sendNack(to, ballot, promisedBallot);
    }

    @Override
    public boolean sendHeartbeat(final int to, final Heartbeat heartbeat)
    {
        crashPoint.onCall();
        return outbox.sendHeartbeat(
            to, network.isMeasured() ? heartbeat : heartbeat.link(0, 0, 0).priority(Heartbeat.NOT_READY));
    }

    @Override
    public boolean sendFetch(final int to, final long fromSlot, final long slotLimit)
    {
        crashPoint.onCall();
        return outbox.sendFetch(to, fromSlot, slotLimit);
    }

    @Override
    public boolean sendFill(final int to, final long decidedThrough, final Entry entry)
    {
        crashPoint.onCall();
        return outbox.sendFill(to, decidedThrough, entry);
    }

    @Override
    public boolean sendHandOver(final int to, final long ballot, final boolean isAutomatic)
    {
        crashPoint.onCall();
        return outbox.sendHandOver(to, ballot, isAutomatic);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import io.synod.port.Inbox;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;

/** An inbox that only counts messages, so that a benchmark measures just their decoding. */
final class CountingInbox implements Inbox
{
    private long count;

    long count()
    {
        return count;
    }

    @Override
    public void onPrepare(final int from, final long ballot, final long fromSlot)
    {
        count++;
    }

    @Override
    public void onPromise(final int from, final long ballot, final PromisePart part)
    {
        count++;
    }

    @Override
    public void onAccept(
        final int from,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        count++;
    }

    @Override
    public void onReAccept(
        final int from,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        count++;
    }

    @Override
    public void onAccepted(final int from, final long ballot, final long acceptedThrough)
    {
        count++;
    }

    @Override
    public void onLeaderVote(final int from, final long ballot, final long acceptedThrough)
    {
        count++;
    }

    @Override
    public void onGap(final int from, final long ballot, final long expectedSlot, final boolean isReport)
    {
        count++;
    }

    @Override
    public void onNack(final int from, final long ballot, final long promisedBallot)
    {
        count++;
    }

    @Override
    public void onHeartbeat(final int from, final Heartbeat heartbeat)
    {
        count++;
    }

    @Override
    public void onFetch(final int from, final long fromSlot, final long slotLimit)
    {
        count++;
    }

    @Override
    public void onFill(final int from, final long decidedThrough, final Entry entry)
    {
        count++;
    }

    @Override
    public void onHandOver(final int from, final long ballot, final boolean isAutomatic)
    {
        count++;
    }
}

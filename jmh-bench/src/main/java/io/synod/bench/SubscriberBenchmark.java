// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.nio.ByteBuffer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

import io.synod.client.ClientTimes;
import io.synod.client.MemberLinks;
import io.synod.client.SubscriberCore;
import io.synod.feed.FeedTable;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.CommandsAdapter;
import io.synod.transport.client.CommandsEncoder;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.RequestEncoder;
import io.synod.transport.client.RequestOutbox;

/**
 * Measures a subscriber's cost per slot, on the member and on the client together. The member's feed reads a decided
 * entry and encodes it. The message is copied once, as it would be into a datagram. The client then decodes it, and
 * delivers each command to a handler.
 */
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class SubscriberBenchmark extends AverageTimeBenchmark
{
    private static final ClientIdentity LOG = new ClientIdentity(1, 0);
    private static final int MEMBER = 0;
    private static final long CONNECTION = 1;
    /** The id that a subscription chooses for its first attempt. */
    private static final long SUBSCRIPTION = 1;
    private static final int FRAME_LENGTH = 1 << 14;
    /** The time is constant, so that no heartbeat or timeout is due. */
    private static final long NOW_NS = 1;
    private static final long TIMEOUT_NS = 1_000_000_000L;

    /** Commands per entry, of 100 bytes each. */
    @Param({"1", "64"})
    int commands;

    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_LENGTH]);
    private final FeedTable feeds = new FeedTable(this::read, FRAME_LENGTH, TIMEOUT_NS);
    private final SubscriberCore subscriber =
        new SubscriberCore(new OneMember(), ClientTimes.defaults(), 1, this::onCommand, MEMBER);
    private final CommandsAdapter adapter = new CommandsAdapter(LOG, CONNECTION, subscriber);
    private UnsafeBuffer body;
    private long decidedThrough;
    private long deliveredBytes;

    /** The links to a member that is always up, and that ignores requests. */
    private static final class OneMember implements MemberLinks
    {
        private final int[] memberIds = { MEMBER };
        private final RequestOutbox outbox =
            new RequestEncoder(LOG, MEMBER, CONNECTION, (head, headLength, body, offset, length) -> true);

        @Override
        public int[] memberIds()
        {
            return memberIds;
        }

        @Override
        public int maxCommandLength()
        {
            return FRAME_LENGTH;
        }

        @Override
        public int maxBatchLength(final int memberId)
        {
            return 0;
        }

        @Override
        public boolean isUp(final int memberId)
        {
            return true;
        }

        @Override
        public RequestOutbox outbox(final int memberId)
        {
            return outbox;
        }

        @Override
        public boolean sendConnect(final int memberId)
        {
            return true;
        }
    }

    /** Builds the body that every entry has, and subscribes. */
    @Setup
    public void subscribe()
    {
        body = new UnsafeBuffer(ByteBuffer.allocateDirect(commands * BatchAppender.ALIGNED_LENGTH));
        for (int i = 0; i < commands; i++)
        {
            BatchDescriptor.putHeader(body, i * BatchAppender.ALIGNED_LENGTH, 2, 1L + i, BatchAppender.COMMAND_LENGTH);
        }
        subscriber.onTime(NOW_NS, 0);
        subscriber.onMemberState(MEMBER, new MemberState().limits(10 * TIMEOUT_NS, FRAME_LENGTH, 1));
        subscriber.work();
        feeds.subscribe(CONNECTION, new CommandsEncoder(LOG, MEMBER, CONNECTION, this::transfer), SUBSCRIPTION, 1);
    }

    private boolean read(final long slot, final Entry into)
    {
        into.slot(slot).firstSequence(1 + (slot - 1) * commands).timeNs(slot).commandCount(commands)
            .kind(EntryKind.BATCH).body(body, 0, body.capacity());
        return true;
    }

    private boolean transfer(
        final DirectBuffer head, final int headLength, final DirectBuffer part, final int offset, final int length)
    {
        frame.putBytes(0, head, 0, headLength);
        frame.putBytes(headLength, part, offset, length);
        return adapter.onFrame(frame, 0, headLength + length);
    }

    private void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        deliveredBytes += length;
    }

    /** From a decided entry to the handler. Returns the bytes delivered so far. */
    @Benchmark
    public long deliver()
    {
        subscriber.onTime(NOW_NS, commands);
        feeds.work(++decidedThrough, NOW_NS);
        subscriber.work();
        if (subscriber.nextSequence() != 1 + decidedThrough * commands)
        {
            throw new IllegalStateException("an entry was not delivered");
        }
        return deliveredBytes;
    }
}

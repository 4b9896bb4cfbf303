// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.util.Arrays;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.transport.MemberIdentity;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerEncoder;
import io.synod.transport.PeerIdentity;

/**
 * Measures the codec's cost per slot. The leader encodes an accept message. The message is copied once, as it would be
 * into a datagram. A follower then decodes it and verifies both checksums. The response is measured separately.
 */
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class CodecBenchmark extends AverageTimeBenchmark
{
    private static final int LEADER = 0;
    private static final int FOLLOWER = 1;
    private static final long MEMBERS = 0b11;
    private static final long BALLOT = Ballot.pack(1, LEADER);
    private static final int FRAME_LENGTH = 1 << 14;

    /** Commands per entry, of 100 bytes each. */
    @Param({"1", "64"})
    private int commands;

    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_LENGTH]);
    private final PeerEncoder leader = new PeerEncoder(identity(LEADER), this::copy);
    private final PeerEncoder follower = new PeerEncoder(identity(FOLLOWER), this::copy);
    private final CountingInbox inbox = new CountingInbox();
    private final PeerAdapter atFollower = new PeerAdapter(identity(FOLLOWER), inbox);
    private final PeerAdapter atLeader = new PeerAdapter(identity(LEADER), inbox);
    private Entry entry;
    private int frameLength;

    private static PeerIdentity identity(final int memberId)
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        Arrays.fill(digests, 1);
        return new PeerIdentity(new MemberIdentity(1, 0, memberId), 1, MEMBERS, digests);
    }

    /** Builds an entry like one in a leader's journal. */
    @Setup
    public void fill()
    {
        final int length = commands * BatchAppender.ALIGNED_LENGTH;
        final UnsafeBuffer body = new UnsafeBuffer(new byte[length]);
        for (int i = 0; i < commands; i++)
        {
            BatchDescriptor.putHeader(body, i * BatchAppender.ALIGNED_LENGTH, 2, 1L + i, BatchAppender.COMMAND_LENGTH);
        }
        entry = new Entry().slot(1).ballot(BALLOT).originBallot(BALLOT).firstSequence(1).timeNs(1).epoch(1)
            .commandCount(commands).kind(EntryKind.BATCH).body(body, 0, length);
        entry.checksum(new EntryChecksum().compute(entry));
    }

    private boolean copy(
        final int to,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        frame.putBytes(0, head, 0, headLength);
        frame.putBytes(headLength, body, bodyOffset, bodyLength);
        frameLength = headLength + bodyLength;
        return true;
    }

    /** From the leader to a follower. */
    @Benchmark
    public long accept()
    {
        leader.sendAccept(FOLLOWER, BALLOT, 1, 0, 0, entry);
        return decode(atFollower);
    }

    /** The follower's response. */
    @Benchmark
    public long accepted()
    {
        follower.sendAccepted(LEADER, BALLOT, 1);
        return decode(atLeader);
    }

    private long decode(final PeerAdapter adapter)
    {
        final long before = inbox.count();
        adapter.onFrame(frame, 0, frameLength);
        if (inbox.count() != before + 1)
        {
            throw new IllegalStateException("a frame was refused");
        }
        return inbox.count();
    }
}

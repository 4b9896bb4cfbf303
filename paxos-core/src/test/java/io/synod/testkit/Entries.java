// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.protocol.SubscriptionDescriptor;

/** Whole entries for tests, checksum included. */
public final class Entries
{
    private Entries()
    {
    }

    /** A no-op, accepted at the ballot that makes it: different ballots make different values. */
    public static Entry noOp(final long slot, final long ballot)
    {
        return sealed(base(slot, ballot).kind(EntryKind.NO_OP));
    }

    public static Entry sessionOpen(final long slot, final long ballot)
    {
        return sealed(base(slot, ballot).kind(EntryKind.SESSION_OPEN));
    }

    /** Opens a session for an owner, as in {@link BatchDescriptor#owner}. */
    public static Entry sessionOpen(final long slot, final long ballot, final long owner)
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[BatchDescriptor.OPEN_LENGTH]);
        body.putLong(0, owner, ByteOrder.LITTLE_ENDIAN);
        return sealed(base(slot, ballot).kind(EntryKind.SESSION_OPEN).body(body, 0, body.capacity()));
    }

    public static Entry sessionClose(
        final long slot, final long ballot, final long firstSequence, final long sessionId)
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[BatchDescriptor.CLOSE_LENGTH]);
        BatchDescriptor.putClose(body, 0, sessionId, BatchDescriptor.CLOSED);
        return sealed(base(slot, ballot)
            .kind(EntryKind.SESSION_CLOSE)
            .firstSequence(firstSequence)
            .body(body, 0, body.capacity()));
    }

    /**
     * Saves the next sequence that a named subscription needs; 0 removes the name. {@code firstSequence} is that of the
     * first command behind the entry, which is accepted at the ballot that makes it.
     */
    public static Entry subscription(
        final long slot, final long ballot, final long firstSequence, final String name, final long nextSequence)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(name.getBytes(StandardCharsets.US_ASCII));
        final int length = SubscriptionDescriptor.alignedLength(bytes.capacity());
        final UnsafeBuffer body = new UnsafeBuffer(new byte[length]);
        SubscriptionDescriptor.put(body, 0, nextSequence, bytes, 0, bytes.capacity());
        return sealed(base(slot, ballot).kind(EntryKind.SUBSCRIPTION)
            .firstSequence(firstSequence).body(body, 0, length));
    }

    /**
     * A batch of one session's requests, accepted at the ballot that makes it. A command's bytes are its request id.
     */
    public static Entry batch(
        final long slot,
        final long ballot,
        final long firstSequence,
        final long sessionId,
        final long... requestIds)
    {
        final ExpandableArrayBuffer body = new ExpandableArrayBuffer();
        int length = 0;
        for (final long requestId : requestIds)
        {
            BatchDescriptor.putHeader(body, length, sessionId, requestId, Long.BYTES);
            body.putLong(length + BatchDescriptor.HEADER_LENGTH, requestId);
            length += BatchDescriptor.alignedLength(Long.BYTES);
        }
        return sealed(base(slot, ballot)
            .kind(EntryKind.BATCH)
            .firstSequence(firstSequence)
            .commandCount(requestIds.length)
            .body(body, 0, length));
    }

    /** Another proposer's proposal of the same value. */
    public static Entry at(final Entry entry, final long ballot)
    {
        return Copies.of(entry).ballot(ballot);
    }

    private static Entry base(final long slot, final long ballot)
    {
        return new Entry().slot(slot).ballot(ballot).originBallot(ballot).firstSequence(1).timeNs(0).epoch(1);
    }

    private static Entry sealed(final Entry entry)
    {
        return entry.checksum(new EntryChecksum().compute(entry));
    }
}

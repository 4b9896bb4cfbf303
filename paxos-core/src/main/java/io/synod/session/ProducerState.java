// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.ProducerDescriptor;

import static io.synod.protocol.ProducerDescriptor.EPOCH_OFFSET;
import static io.synod.protocol.ProducerDescriptor.EPOCH_START_OFFSET;
import static io.synod.protocol.ProducerDescriptor.EXPIRY_OFFSET;
import static io.synod.protocol.ProducerDescriptor.HEADER_LENGTH;
import static io.synod.protocol.ProducerDescriptor.INSTANCE_OFFSET;
import static io.synod.protocol.ProducerDescriptor.LAST_NUMBER_OFFSET;
import static io.synod.protocol.ProducerDescriptor.NAME_LENGTH_OFFSET;
import static io.synod.protocol.ProducerDescriptor.OWNER_LENGTH_OFFSET;
import static io.synod.protocol.ProducerDescriptor.RUN_COUNT_OFFSET;
import static io.synod.protocol.ProducerDescriptor.RUN_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * What the log knows about a producer between two of its sessions. A producer numbers its commands across all its
 * sessions: while a session is open, its request {@code n} has the number {@code lastNumber() + n}.
 *
 * @param owner      the client that the name belongs to; empty if there is none.
 * @param instance   a random number that identifies the client object which holds the epoch.
 * @param epochStart the last command number before this epoch.
 * @param expiryNs   how long the name is kept without a session.
 * @param recent the last command number, and the log sequences of the latest commands. Must not be changed, because
 *     copies of a {@link ProducerTable} share it.
 */
public record ProducerState(
    String name, String owner, long epoch, long instance, long epochStart, long expiryNs, RecentSequences recent)
{
    public long lastNumber()
    {
        return recent.lastNumber();
    }

    ProducerState with(final RecentSequences newRecent)
    {
        return new ProducerState(name, owner, epoch, instance, epochStart, expiryNs, newRecent);
    }

    /** Encodes this state in the format of {@link ProducerDescriptor}. */
    public DirectBuffer encode()
    {
        final UnsafeBuffer bytes =
            new UnsafeBuffer(new byte[ProducerDescriptor.length(name.length(), owner.length(), recent.runCount())]);
        bytes.putLong(EPOCH_OFFSET, epoch, LITTLE_ENDIAN);
        bytes.putLong(INSTANCE_OFFSET, instance, LITTLE_ENDIAN);
        bytes.putLong(EPOCH_START_OFFSET, epochStart, LITTLE_ENDIAN);
        bytes.putLong(LAST_NUMBER_OFFSET, lastNumber(), LITTLE_ENDIAN);
        bytes.putLong(EXPIRY_OFFSET, expiryNs, LITTLE_ENDIAN);
        bytes.putByte(NAME_LENGTH_OFFSET, (byte)name.length());
        bytes.putByte(OWNER_LENGTH_OFFSET, (byte)owner.length());
        bytes.putByte(RUN_COUNT_OFFSET, (byte)recent.runCount());
        recent.putRuns(bytes, HEADER_LENGTH);
        bytes.putBytes(HEADER_LENGTH + recent.runCount() * RUN_LENGTH, (name + owner).getBytes(ISO_8859_1));
        return bytes;
    }

    /** Reads bytes that have passed {@link ProducerDescriptor#isWellFormed}. */
    public static ProducerState decode(final DirectBuffer buffer, final int offset)
    {
        final int nameLength = ProducerDescriptor.count(buffer, offset + NAME_LENGTH_OFFSET);
        final int runCount = ProducerDescriptor.count(buffer, offset + RUN_COUNT_OFFSET);
        final byte[] text = new byte[nameLength + ProducerDescriptor.count(buffer, offset + OWNER_LENGTH_OFFSET)];
        buffer.getBytes(offset + HEADER_LENGTH + runCount * RUN_LENGTH, text);
        return new ProducerState(
            new String(text, 0, nameLength, ISO_8859_1),
            new String(text, nameLength, text.length - nameLength, ISO_8859_1),
            buffer.getLong(offset + EPOCH_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(offset + INSTANCE_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(offset + EPOCH_START_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(offset + EXPIRY_OFFSET, LITTLE_ENDIAN),
            RecentSequences.read(
                buffer.getLong(offset + LAST_NUMBER_OFFSET, LITTLE_ENDIAN), buffer, offset + HEADER_LENGTH, runCount));
    }
}

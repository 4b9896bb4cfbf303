// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.protocol.Verify;
import io.synod.support.SubjectBuffer;

/**
 * The most recent commands of a log. One thread at a time adds commands, overwriting the oldest, and never waits for a
 * reader. So a reader copies a command, and then checks that it has not been overwritten meanwhile.
 * <p>
 * Adding commands until they take a quarter of the capacity overwrites none of those commands. So the reader that adds
 * them makes progress, whatever their lengths.
 */
final class CommandRing
{
    private static final int TIME_OFFSET = 0;
    private static final int SESSION_OFFSET = 8;
    private static final int LENGTH_OFFSET = 16;
    private static final int SUBJECT_LENGTH_OFFSET = 20;
    private static final int HEADER_LENGTH = 24;
    /** The ring has one index slot for this many bytes. */
    private static final int BYTES_PER_SLOT = 64;

    private final int capacity;
    private final AtomicLong first;
    private final AtomicLong end;
    private long tail;
    /** Null while the ring is empty. */
    private volatile Storage storage;
    /** Lets a ring that was cleared reuse its storage, unless the garbage collector has freed it. */
    private WeakReference<Storage> lastStorage = new WeakReference<>(null);
    /** The ring's only large command, whose record has just the header; null if there is none. */
    private volatile Large large;

    @SuppressWarnings("ArrayRecordComponent")
    private record Large(long sequence, byte[] bytes)
    {
    }

    private static final class Storage
    {
        private final UnsafeBuffer records;
        /** The position of each command's record, by sequence. Positions only grow, and wrap around the buffer. */
        private final long[] positions;

        private Storage(final int capacity)
        {
            records = new UnsafeBuffer(new byte[capacity]);
            positions = new long[capacity / BYTES_PER_SLOT];
        }
    }

    /** A reader's copy of one command. */
    static final class Copy
    {
        private static final int SHORT_LENGTH = 256;

        private final byte[] shortBytes = new byte[SHORT_LENGTH];
        /** Weak, so that a busy reader allocates at most once per garbage collection, and an idle one keeps nothing. */
        private WeakReference<byte[]> longBytes = new WeakReference<>(null);
        private byte[] bytes = shortBytes;
        private final UnsafeBuffer command = new UnsafeBuffer(0, 0);
        private long timeNs;
        private long sessionId;
        private int length;
        private int subjectLength;
        private final SubjectBuffer withSubject = new SubjectBuffer();

        /** As for other subscriptions, the handler's buffer ends with the command, and is emptied after the call. */
        void handTo(final CommandHandler handler, final long sequence)
        {
            command.wrap(bytes, 0, length);
            if (subjectLength == 0)
            {
                handler.onCommand(sequence, timeNs, sessionId, command, 0, length);
            }
            else
            {
                withSubject.show(command, length - subjectLength, subjectLength);
                handler.onCommand(sequence, timeNs, sessionId, withSubject, 0, length - subjectLength);
                withSubject.hide();
            }
            command.wrap(bytes, 0, 0);
        }

        long timeNs()
        {
            return timeNs;
        }

        /** Called at the end of a poll. */
        void release()
        {
            if (bytes.length > SHORT_LENGTH)
            {
                bytes = shortBytes;
                command.wrap(bytes, 0, 0);
            }
        }

        private void copyFrom(final byte[] source, final int offset)
        {
            if (length > bytes.length)
            {
                byte[] longer = longBytes.get();
                if (longer == null || length > longer.length)
                {
                    longer = new byte[Math.max(length, longer == null ? 0 : longer.length + longer.length / 2)];
                    longBytes = new WeakReference<>(longer);
                }
                bytes = longer;
            }
            System.arraycopy(source, offset, bytes, 0, length);
        }
    }

    /** The capacity is in bytes, and is a power of two. */
    CommandRing(final int capacity, final long firstSequence)
    {
        this.capacity = capacity;
        first = new AtomicLong(firstSequence);
        end = new AtomicLong(firstSequence);
    }

    int capacity()
    {
        return capacity;
    }

    /** The sequence of the oldest command; {@link #end} if the ring is empty. */
    long first()
    {
        return first.get();
    }

    /** The sequence of the command that is added next. */
    long end()
    {
        return end.get();
    }

    /** Adds the next command, and returns how much of the capacity it takes; all of it if the command is large. */
    int add(final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset, final int size)
    {
        // The subject is stored after the command, and counts toward its length.
        final DirectBuffer subject = SubjectBuffer.subjectOf(buffer);
        final int length = size + subject.capacity();
        final long sequence = end.getPlain();
        final Storage current = storage == null ? allocate() : storage;
        final UnsafeBuffer records = current.records;
        final Large added = isLarge(length) ? new Large(sequence, new byte[length]) : null;
        final int recordLength = BitUtil.align(HEADER_LENGTH + (added == null ? length : 0), Long.BYTES);
        final int lapLeft = capacity() - offsetOf(tail);
        final long position = recordLength <= lapLeft ? tail : tail + lapLeft;
        tail = position + recordLength;
        evict(current.positions, sequence, added != null);

        final int at = offsetOf(position);
        records.putLong(at + TIME_OFFSET, timeNs);
        records.putLong(at + SESSION_OFFSET, sessionId);
        records.putInt(at + LENGTH_OFFSET, length);
        records.putInt(at + SUBJECT_LENGTH_OFFSET, length - size);
        if (added == null)
        {
            records.putBytes(at + HEADER_LENGTH, buffer, offset, size);
            if (length > size)
            {
                records.putBytes(at + HEADER_LENGTH + size, subject, 0, length - size);
            }
        }
        else
        {
            buffer.getBytes(offset, added.bytes, 0, size);
            subject.getBytes(0, added.bytes, size, length - size);
            large = added;
        }
        current.positions[slotOf(sequence)] = position;
        end.setRelease(sequence + 1);
        return added == null ? Math.max(recordLength, BYTES_PER_SLOT) : capacity();
    }

    private Storage allocate()
    {
        Storage next = lastStorage.get();
        if (next == null)
        {
            next = new Storage(capacity);
            lastStorage = new WeakReference<>(next);
        }
        storage = next;

        return next;
    }

    /** Evicts all commands, and gives up their memory. Must not run during {@link #add}. */
    void clear()
    {
        first.set(end.get());
        large = null;
        storage = null;
    }

    private boolean isLarge(final int length)
    {
        return length > capacity() / 4;
    }

    private void evict(final long[] positions, final long added, final boolean isLarge)
    {
        final Large kept = large;
        long oldest = Math.max(first.getPlain(), added + 1 - positions.length);
        oldest = isLarge && kept != null ? Math.max(oldest, kept.sequence + 1) : oldest;
        while (oldest < added && tail - positions[slotOf(oldest)] > capacity())
        {
            oldest++;
        }
        first.setOpaque(oldest);
        // A reader that sees overwritten bytes must also see that their command is gone.
        VarHandle.storeStoreFence();
        if (kept != null && kept.sequence < oldest)
        {
            large = null;
        }
    }

    /** Copies a command below {@link #end}. Returns false if the ring no longer has it. */
    boolean read(final long sequence, final Copy into)
    {
        final Storage current = storage;
        if (current == null)
        {
            return false;
        }
        final UnsafeBuffer records = current.records;
        final int at = offsetOf(current.positions[slotOf(sequence)]);
        into.timeNs = records.getLong(at + TIME_OFFSET);
        into.sessionId = records.getLong(at + SESSION_OFFSET);
        into.length = records.getInt(at + LENGTH_OFFSET);
        into.subjectLength = records.getInt(at + SUBJECT_LENGTH_OFFSET);
        final Large kept = large;
        if (!stillHas(sequence))
        {
            return false;
        }
        if (isLarge(into.length))
        {
            Verify.that(kept != null && kept.sequence == sequence, "a retained large command has its bytes");
            into.copyFrom(kept.bytes, 0);
            return true;
        }
        into.copyFrom(records.byteArray(), at + HEADER_LENGTH);
        return stillHas(sequence);
    }

    private boolean stillHas(final long sequence)
    {
        VarHandle.loadLoadFence();
        return first.get() <= sequence;
    }

    private int offsetOf(final long position)
    {
        return (int)position & (capacity() - 1);
    }

    private int slotOf(final long sequence)
    {
        return (int)sequence & (capacity / BYTES_PER_SLOT - 1);
    }
}

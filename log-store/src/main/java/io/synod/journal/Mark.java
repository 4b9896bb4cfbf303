// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.BufferCrc;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The file {@code mark}: what the next start must know about this life of the member, which is the time between its
 * start and its end. It has two copies, written alternately, so that one is whole after a crash during a write. The one
 * with the greater counter is valid.
 * <pre>
 *    0               8       12      16              24              32              40      44      48    52
 *   +---------------+-------+-------+---------------+---------------+---------------+-------+-------+-----+
 *   | "SYNODMRK"    | format| life  | counter       | durable       | bootId        | state | level | crc | and at 512
 *   +---------------+-------+-------+---------------+---------------+---------------+-------+-------+-----+
 * </pre>
 * The format is 2 if old segments were removed, or if a snapshot of a peer was installed: earlier versions of Synod
 * cannot read such a journal. Then the position of the first segment comes before crc. It is 3, with the same fields,
 * if the journal has the entry that follows a backup, and 4 if it has had a producer.
 * <p>
 * The durable position is stored after each force of the journal, but the mark itself is forced only at the start and
 * at the end of a life. After a crash it may be too low, but never too high.
 * <p>
 * The syncer's methods are synchronized only because of {@link #onProducer}, so the lock is almost never contended.
 */
final class Mark implements AutoCloseable
{
    static final String NAME = "mark";
    static final int FORMAT_VERSION = 4;

    private static final String NEW_NAME = "mark.tmp";
    private static final int COPY_LENGTH = 512;
    private static final long MAGIC = SmallFile.magic("SYNODMRK");
    /** The format of journals that were never truncated: earlier versions of Synod can read them. */
    private static final int WHOLE_FORMAT = 1;
    private static final int CUT_FORMAT = 2;
    private static final int RESTORED_FORMAT = 3;
    private static final int CHECKSUM_OFFSET = 48;
    private static final int FIRST_POSITION_OFFSET = 48;
    private static final int TRUNCATED_CHECKSUM_OFFSET = 56;

    // Values of the state.
    private static final int RUNNING = 0;
    private static final int CLOSED = 1;
    private static final int CUTTING = 2;
    private static final int CUTTING_CLOSED = 3;
    private static final int FORCING = 4;

    private final Storage.MappedFile file;
    private final ByteBuffer copyBytes = ByteBuffer.allocateDirect(TRUNCATED_CHECKSUM_OFFSET + Integer.BYTES);
    private final UnsafeBuffer copy = new UnsafeBuffer(copyBytes);
    private final BufferCrc crc = new BufferCrc();
    private long counter;
    private int life;
    private long firstPosition;
    /** Set by the writer's thread. */
    private volatile boolean isWhole = true;
    /** Set by the writer's thread. */
    private volatile boolean isRestored;
    private boolean hasProducers;
    private long durablePosition;
    private long bootId;
    private int state;
    private boolean isOneCopyDamaged;
    private Durability level = Durability.FLUSHED;

    private Mark(final Storage.MappedFile file)
    {
        this.file = file;
    }

    static void create(final Storage storage, final long startPosition)
    {
        final UnsafeBuffer content = new UnsafeBuffer(new byte[2 * COPY_LENGTH]);
        final UnsafeBuffer first = new UnsafeBuffer(content, 0, COPY_LENGTH);
        SmallFile.putHead(first, MAGIC, WHOLE_FORMAT);
        first.putLong(24, startPosition, LITTLE_ENDIAN);
        SmallFile.putChecksum(first, CHECKSUM_OFFSET);
        SmallFile.write(storage, NEW_NAME, NAME, content);
    }

    static Mark open(final Storage storage)
    {
        final Storage.MappedFile file = storage.open(NAME);
        try
        {
            file.readThrough(StorageFault.NO_POSITION);
            final Mark mark = new Mark(file);
            mark.read();
            return mark;
        }
        catch (final RuntimeException refused)
        {
            file.close();
            throw refused;
        }
    }

    int life()
    {
        return life;
    }

    /** Position of the first segment, if older ones were removed; 0 if not. */
    long firstPosition()
    {
        return firstPosition;
    }

    long durablePosition()
    {
        return durablePosition;
    }

    long bootId()
    {
        return bootId;
    }

    boolean isClean()
    {
        return state == CLOSED || state == CUTTING_CLOSED;
    }

    /** Whether a start has begun to write zeros after the tail, and did not finish. */
    boolean isCutting()
    {
        return state == CUTTING || state == CUTTING_CLOSED;
    }

    /**
     * Whether a force at the start or end of a life was begun, and did not finish. If it failed, the system may take
     * pages for written that the disk never got.
     */
    boolean isForceInDoubt()
    {
        return state == FORCING || isCutting();
    }

    Durability level()
    {
        return level;
    }

    /**
     * Whether the process crashed at {@link Durability#WRITTEN}, but the machine did not. The page cache then has all
     * its stores, so that damage before the last of them does not come from the crash.
     */
    boolean isMemoryKept(final boolean isThisBoot)
    {
        return level == Durability.WRITTEN && !isClean() && isThisBoot;
    }

    /** Whether one copy is damaged, so that the other one is used. */
    boolean isOneCopyDamaged()
    {
        return isOneCopyDamaged;
    }

    /**
     * Notes that zeros are going to be written after the tail. If their force fails, the system takes them for written;
     * this note makes the next start write them again. It is valid until a life begins.
     */
    void cut()
    {
        state = isClean() ? CUTTING_CLOSED : CUTTING;
        storeAndForce();
    }

    /**
     * Notes that everything not known to be durable is going to be forced, because a life begins or ends. The note is
     * not forced itself: only a start without a restart of the machine needs it.
     */
    synchronized void forcing()
    {
        state = FORCING;
        store();
    }

    /** Begins a life. Both copies are written first, because the old life must not be valid again if one gets lost. */
    void begin(final long newDurablePosition, final long newBootId, final Durability newLevel)
    {
        life++;
        durablePosition = newDurablePosition;
        bootId = newBootId;
        level = newLevel;
        state = RUNNING;
        storeAndForce();
        storeAndForce();
    }

    /** A record is going to be appended that earlier versions of Synod do not know. For the writer's thread. */
    void onSnapshot()
    {
        isWhole = false;
    }

    /** The entry is going to be appended that follows a backup: earlier versions of Synod do not know its kind. */
    void onRestored()
    {
        isRestored = true;
    }

    /**
     * An entry with a producer is going to be appended. Releases before 0.2.0 would take it for an ordinary session and
     * lose the producer, so the new format must reach the disk first. This blocks the writer's thread once per journal.
     */
    synchronized void onProducer()
    {
        if (!hasProducers)
        {
            hasProducers = true;
            storeAndForce();
        }
    }

    /**
     * Notes that the segments before a position are going to be removed. Both copies are written first, because the
     * older one must not be valid any more.
     */
    synchronized void truncate(final long newFirstPosition, final boolean isForced)
    {
        firstPosition = newFirstPosition;
        isWhole = false;
        store();
        store();
        if (isForced)
        {
            file.force(0, 2 * COPY_LENGTH);
        }
    }

    synchronized void durable(final long newDurablePosition)
    {
        durablePosition = newDurablePosition;
        store();
    }

    /** Ends a life after everything was forced. */
    synchronized void end(final long newDurablePosition)
    {
        durablePosition = newDurablePosition;
        state = CLOSED;
        storeAndForce();
    }

    @Override
    public void close()
    {
        file.close();
    }

    private void read()
    {
        final UnsafeBuffer buffer = file.buffer();
        SmallFile.refuseNewer(NAME, buffer, 0, MAGIC, FORMAT_VERSION);
        if (buffer.capacity() != 2 * COPY_LENGTH)
        {
            throw new StorageFault(NAME, "is " + buffer.capacity() + " bytes long instead of " + 2 * COPY_LENGTH +
                ": it is truncated. Replace the member.").asDamage();
        }
        // A newer version of Synod may have written only one copy yet, which makes the other one obsolete.
        SmallFile.refuseNewer(NAME, buffer, COPY_LENGTH, MAGIC, FORMAT_VERSION);
        int copies = 0;
        for (int offset = 0; offset < 2 * COPY_LENGTH; offset += COPY_LENGTH)
        {
            final UnsafeBuffer one = new UnsafeBuffer(buffer, offset, COPY_LENGTH);
            if (SmallFile.isWhole(one, MAGIC, checksumOffset(one)))
            {
                copies++;
                if (copies == 1 || one.getLong(16, LITTLE_ENDIAN) > counter)
                {
                    readCopy(one);
                }
            }
        }
        // The second copy is written when the first life begins.
        isOneCopyDamaged = copies == 1 && life > 0;
        if (copies == 0)
        {
            throw new StorageFault(NAME, "is damaged: neither of its copies can be read. Replace the member.")
                .asDamage();
        }
    }

    private void readCopy(final UnsafeBuffer one)
    {
        life = one.getInt(12, LITTLE_ENDIAN);
        counter = one.getLong(16, LITTLE_ENDIAN);
        durablePosition = one.getLong(24, LITTLE_ENDIAN);
        bootId = one.getLong(32, LITTLE_ENDIAN);
        state = one.getInt(40, LITTLE_ENDIAN);
        level = one.getInt(44, LITTLE_ENDIAN) == 0 ? Durability.FLUSHED : Durability.WRITTEN;
        isWhole = checksumOffset(one) == CHECKSUM_OFFSET;
        isRestored = SmallFile.formatVersion(one) == RESTORED_FORMAT;
        hasProducers = SmallFile.formatVersion(one) == FORMAT_VERSION;
        firstPosition = isWhole ? 0 : one.getLong(FIRST_POSITION_OFFSET, LITTLE_ENDIAN);
    }

    private static int checksumOffset(final UnsafeBuffer one)
    {
        return SmallFile.formatVersion(one) == WHOLE_FORMAT ? CHECKSUM_OFFSET : TRUNCATED_CHECKSUM_OFFSET;
    }

    private void store()
    {
        counter++;
        SmallFile.putHead(copy, MAGIC,
            hasProducers ? FORMAT_VERSION : isRestored ? RESTORED_FORMAT : isWhole ? WHOLE_FORMAT : CUT_FORMAT);
        copy.putInt(12, life, LITTLE_ENDIAN);
        copy.putLong(16, counter, LITTLE_ENDIAN);
        copy.putLong(24, durablePosition, LITTLE_ENDIAN);
        copy.putLong(32, bootId, LITTLE_ENDIAN);
        copy.putInt(40, state, LITTLE_ENDIAN);
        copy.putInt(44, level == Durability.FLUSHED ? 0 : 1, LITTLE_ENDIAN);
        copy.putLong(FIRST_POSITION_OFFSET, firstPosition, LITTLE_ENDIAN);
        final int checksumOffset = checksumOffset(copy);
        // Unlike SmallFile's checksum, this allocates nothing: it follows every fsync.
        copy.putInt(checksumOffset, crc.reset().update(copy, 0, checksumOffset).value(), LITTLE_ENDIAN);
        file.put((int)(counter & 1) * COPY_LENGTH, copyBytes);
    }

    private void storeAndForce()
    {
        store();
        file.force(0, 2 * COPY_LENGTH);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.oldformats.OldMarks;
import io.synod.protocol.BufferCrc;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The {@code mark} file, which records what the next startup must know about the current life of the journal. A life is
 * one run, from opening until close or crash. The file contains two copies of its data, at offsets 0 and 512. They are
 * written alternately, so that one survives a crash during a write. The intact copy with the greater counter is valid.
 *
 * <pre>
 *    0            8        12     16        24        32       40      44      48              56    60
 *   +------------+--------+------+---------+---------+--------+-------+-------+---------------+-----+
 *   | "SYNODMRK" | format | life | counter | durable | bootId | state | level | firstPosition | crc |
 *   +------------+--------+------+---------+---------+--------+-------+-------+---------------+-----+
 * </pre>
 * The format stands for all that the directory may contain, so that a release which would misread it refuses it.
 * <p>
 * The durable position is written to this file after each fsync of the journal, but this file is not synced then. After
 * a crash the position may therefore be too low, but never too high.
 * <p>
 * The methods that the syncer thread calls are synchronized, because the writer thread may call {@link #upgrade}
 * concurrently. That happens once, so the lock is almost never contended.
 */
final class Mark implements AutoCloseable
{
    static final String NAME = "mark";
    static final int FORMAT_VERSION = 7;

    private static final String NEW_NAME = "mark.tmp";
    private static final int COPY_LENGTH = 512;
    private static final long MAGIC = SmallFile.magic("SYNODMRK");
    private static final int FIRST_POSITION_OFFSET = 48;
    private static final int CHECKSUM_OFFSET = 56;

    // Values of the state field. CUTTING means that startup is zeroing the area after the tail, and CUTTING_CLOSED
    // means the same after a clean shutdown. FORCING means that startup or shutdown is syncing the whole journal.
    private static final int RUNNING = 0;
    private static final int CLOSED = 1;
    private static final int CUTTING = 2;
    private static final int CUTTING_CLOSED = 3;
    private static final int FORCING = 4;

    private final Storage.MappedFile file;
    private final ByteBuffer copyBytes = ByteBuffer.allocateDirect(CHECKSUM_OFFSET + Integer.BYTES);
    private final UnsafeBuffer copy = new UnsafeBuffer(copyBytes);
    private final BufferCrc crc = new BufferCrc();
    private long counter;
    private int life;
    private long firstPosition;
    private volatile int format;
    private boolean isFormatUnsynced;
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
        SmallFile.putHead(first, MAGIC, FORMAT_VERSION);
        first.putLong(24, startPosition, LITTLE_ENDIAN);
        SmallFile.putChecksum(first, CHECKSUM_OFFSET);
        SmallFile.write(storage, NEW_NAME, NAME, content);
    }

    static Mark open(final ReadableStorage storage)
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

    /** The position of the first segment, or 0 if no segment was ever removed. */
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

    /** Whether a startup began to zero the area after the tail, and did not finish. */
    boolean isCutting()
    {
        return state == CUTTING || state == CUTTING_CLOSED;
    }

    /**
     * Whether a sync at startup or shutdown began and did not finish. If it failed, the operating system may consider
     * pages clean that never reached the disk.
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
     * Whether the previous process crashed with {@link Durability#WRITTEN}, and the machine has not rebooted since. The
     * page cache then has all of that process's writes, so the crash cannot explain damage before the last write.
     */
    boolean isMemoryKept(final boolean isThisBoot)
    {
        return level == Durability.WRITTEN && !isClean() && isThisBoot;
    }

    boolean isOneCopyDamaged()
    {
        return isOneCopyDamaged;
    }

    /**
     * Records that the area after the tail is about to be zeroed. If this startup fails, the state makes the next one
     * write the zeros again. Syncing them again would not be enough, because a failed fsync leaves their pages marked
     * as clean. The state lasts until {@link #begin}.
     */
    void cut()
    {
        state = isClean() ? CUTTING_CLOSED : CUTTING;
        storeAndForce();
    }

    /**
     * Records that startup or shutdown is about to sync everything not known to be durable. The state warns the next
     * startup that the page cache may have unsynced pages that look clean. A reboot empties that cache, so the state
     * itself need not be synced.
     */
    synchronized void forcing()
    {
        state = FORCING;
        store();
    }

    /**
     * Records the start of a new run (life). Both copies are written, so that losing one cannot bring back the state of
     * the previous run.
     */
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

    /**
     * Moves the journal to the current format. The writer thread calls this before it appends an entry or a snapshot
     * record. Until then the directory keeps its format, so a member that could not join its cluster can still run the
     * release that it had. Only the first call takes the lock. The next {@link #durable} syncs the change, so that the
     * writer thread, which many logs may share, does not wait for the disk here.
     */
    void upgrade()
    {
        if (format != FORMAT_VERSION)
        {
            synchronized (this)
            {
                format = FORMAT_VERSION;
                isFormatUnsynced = true;
                store();
            }
        }
    }

    /**
     * Records the new first position before segments are removed. Both copies are written, so that losing one cannot
     * make the old position valid again.
     */
    synchronized void truncate(final long newFirstPosition, final boolean isForced)
    {
        firstPosition = newFirstPosition;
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
        if (isFormatUnsynced)
        {
            isFormatUnsynced = false;
            file.force(0, 2 * COPY_LENGTH);
        }
    }

    /** Records a clean shutdown. Everything must have been synced. */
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
        SmallFile.checkLength(NAME, buffer, MAGIC, FORMAT_VERSION, 2 * COPY_LENGTH);
        // Reject the file if either copy has a newer format. A newer release may have updated only one copy.
        SmallFile.refuseNewer(NAME, buffer, COPY_LENGTH, MAGIC, FORMAT_VERSION);
        int copies = 0;
        for (int offset = 0; offset < 2 * COPY_LENGTH; offset += COPY_LENGTH)
        {
            final UnsafeBuffer source = new UnsafeBuffer(buffer, offset, COPY_LENGTH);
            if (SmallFile.isIntact(source, MAGIC, checksumOffset(source)))
            {
                copies++;
                if (copies == 1 || source.getLong(16, LITTLE_ENDIAN) > counter)
                {
                    readCopy(source);
                }
            }
        }
        // A single copy is normal until the first startup completes, which writes the second one.
        isOneCopyDamaged = copies == 1 && life > 0;
        if (copies == 0)
        {
            throw new StorageFault(NAME, "is damaged: neither of its copies can be read. Replace the member.")
                .asDamage();
        }
    }

    private void readCopy(final UnsafeBuffer source)
    {
        life = source.getInt(12, LITTLE_ENDIAN);
        counter = source.getLong(16, LITTLE_ENDIAN);
        durablePosition = source.getLong(24, LITTLE_ENDIAN);
        bootId = source.getLong(32, LITTLE_ENDIAN);
        state = source.getInt(40, LITTLE_ENDIAN);
        level = source.getInt(44, LITTLE_ENDIAN) == 0 ? Durability.FLUSHED : Durability.WRITTEN;
        final int stored = SmallFile.formatVersion(source);
        format = OldMarks.withCurrentLayout(stored);
        firstPosition = OldMarks.isShort(stored) ? 0 : source.getLong(FIRST_POSITION_OFFSET, LITTLE_ENDIAN);
    }

    private static int checksumOffset(final UnsafeBuffer source)
    {
        return OldMarks.isShort(SmallFile.formatVersion(source)) ? OldMarks.SHORT_CHECKSUM_OFFSET : CHECKSUM_OFFSET;
    }

    private void store()
    {
        counter++;
        SmallFile.putHead(copy, MAGIC, format);
        copy.putInt(12, life, LITTLE_ENDIAN);
        copy.putLong(16, counter, LITTLE_ENDIAN);
        copy.putLong(24, durablePosition, LITTLE_ENDIAN);
        copy.putLong(32, bootId, LITTLE_ENDIAN);
        copy.putInt(40, state, LITTLE_ENDIAN);
        copy.putInt(44, level == Durability.FLUSHED ? 0 : 1, LITTLE_ENDIAN);
        copy.putLong(FIRST_POSITION_OFFSET, firstPosition, LITTLE_ENDIAN);
        // This runs after every fsync, so it avoids SmallFile's checksum, which allocates.
        copy.putInt(CHECKSUM_OFFSET, crc.reset().update(copy, 0, CHECKSUM_OFFSET).value(), LITTLE_ENDIAN);
        file.put((int)(counter & 1) * COPY_LENGTH, copyBytes);
    }

    private void storeAndForce()
    {
        store();
        file.force(0, 2 * COPY_LENGTH);
    }
}

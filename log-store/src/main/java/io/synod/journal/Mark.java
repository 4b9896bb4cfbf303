// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.BufferCrc;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The {@code mark} file, which records what the next startup must know about the current life of the journal. A life is
 * one run, from opening until close or crash. The file contains two copies of its data, at offsets 0 and 512. They are
 * written alternately, so that one survives a crash during a write. The intact copy with the greater counter is valid.
 *
 * <pre>
 *    0               8       12      16              24              32              40      44      48    52
 *   +---------------+-------+-------+---------------+---------------+---------------+-------+-------+-----+
 *   | "SYNODMRK"    | format| life  | counter       | durable       | bootId        | state | level | crc |
 *   +---------------+-------+-------+---------------+---------------+---------------+-------+-------+-----+
 * </pre>
 * The format version rises when the journal first uses a feature that older releases cannot read, so that they reject
 * the journal. Formats 2 to 6 have one more field before {@code crc}: the position of the first segment.
 * <ul>
 * <li>Format 2: segments were removed, or a peer's snapshot was installed.
 * <li>Format 3: the journal contains the entry that announces a restore from a backup.
 * <li>Format 4: the journal contains an entry that opens a producer (a named series of sessions).
 * <li>Format 5: the journal contains an entry that activates a version of a state machine.
 * <li>Format 6: the journal contains a command with a subject, or the rejection of a conditional append.
 * </ul>
 * <p>
 * The durable position is written to this file after each fsync of the journal, but this file is not synced then. After
 * a crash the position may therefore be too low, but never too high.
 * <p>
 * The methods that the syncer thread calls are synchronized, because the writer thread may call {@link #onProducer}
 * concurrently. That is rare, so the lock is almost never contended.
 */
final class Mark implements AutoCloseable
{
    static final String NAME = "mark";
    static final int FORMAT_VERSION = 6;

    private static final String NEW_NAME = "mark.tmp";
    private static final int COPY_LENGTH = 512;
    private static final long MAGIC = SmallFile.magic("SYNODMRK");
    /** The format of a journal that was never truncated, which every release can read. */
    private static final int WHOLE_FORMAT = 1;
    private static final int CUT_FORMAT = 2;
    private static final int RESTORED_FORMAT = 3;
    private static final int PRODUCERS_FORMAT = 4;
    private static final int VERSIONS_FORMAT = 5;
    private static final int CHECKSUM_OFFSET = 48;
    private static final int FIRST_POSITION_OFFSET = 48;
    private static final int TRUNCATED_CHECKSUM_OFFSET = 56;

    // Values of the state field. CUTTING means that startup is zeroing the area after the tail, and CUTTING_CLOSED
    // means the same after a clean shutdown. FORCING means that startup or shutdown is syncing the whole journal.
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
    /** Whether the journal was never truncated and has no installed snapshot. The writer thread may set it. */
    private volatile boolean isWhole = true;
    /** Whether the journal contains the entry that announces a restore. Set by the writer thread. */
    private volatile boolean isRestored;

    /** The format if it is one of those that are synced before their first entry; otherwise 0. */
    private volatile int syncedFormat;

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

    /** Raises the format before the writer thread appends a snapshot record, which older releases cannot read. */
    void onSnapshot()
    {
        isWhole = false;
    }

    /** Raises the format before the entry that announces a restore is appended. Older releases do not know its kind. */
    void onRestored()
    {
        isRestored = true;
    }

    /**
     * Raises the format and syncs this file. Call this before appending an entry that opens a producer. Releases before
     * 0.2.0 would mistake that entry for an ordinary session and lose the producer, so the new format must reach the
     * disk first. This blocks the writer thread once per journal.
     */
    synchronized void onProducer()
    {
        raiseAndForce(PRODUCERS_FORMAT);
    }

    /** Like {@link #onProducer}, for an entry that activates a version. Releases before 0.3.0 do not know its kind. */
    synchronized void onVersion()
    {
        raiseAndForce(VERSIONS_FORMAT);
    }

    /** Like {@link #onProducer}, for a subject or a rejection. Only the first call takes the lock. */
    void onSubjects()
    {
        if (!hasSubjects())
        {
            synchronized (this)
            {
                raiseAndForce(FORMAT_VERSION);
            }
        }
    }

    /** Any thread may call this. */
    boolean hasSubjects()
    {
        return syncedFormat == FORMAT_VERSION;
    }

    private void raiseAndForce(final int format)
    {
        if (syncedFormat < format)
        {
            syncedFormat = format;
            storeAndForce();
        }
    }

    /**
     * Records the new first position before segments are removed. Both copies are written, so that losing one cannot
     * make the old position valid again.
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
        isWhole = checksumOffset(source) == CHECKSUM_OFFSET;
        isRestored = SmallFile.formatVersion(source) == RESTORED_FORMAT;
        syncedFormat = SmallFile.formatVersion(source) >= PRODUCERS_FORMAT ? SmallFile.formatVersion(source) : 0;
        firstPosition = isWhole ? 0 : source.getLong(FIRST_POSITION_OFFSET, LITTLE_ENDIAN);
    }

    private static int checksumOffset(final UnsafeBuffer source)
    {
        return SmallFile.formatVersion(source) == WHOLE_FORMAT ? CHECKSUM_OFFSET : TRUNCATED_CHECKSUM_OFFSET;
    }

    private void store()
    {
        counter++;
        SmallFile.putHead(copy, MAGIC,
            syncedFormat != 0 ? syncedFormat : isRestored ? RESTORED_FORMAT : isWhole ? WHOLE_FORMAT : CUT_FORMAT);
        copy.putInt(12, life, LITTLE_ENDIAN);
        copy.putLong(16, counter, LITTLE_ENDIAN);
        copy.putLong(24, durablePosition, LITTLE_ENDIAN);
        copy.putLong(32, bootId, LITTLE_ENDIAN);
        copy.putInt(40, state, LITTLE_ENDIAN);
        copy.putInt(44, level == Durability.FLUSHED ? 0 : 1, LITTLE_ENDIAN);
        copy.putLong(FIRST_POSITION_OFFSET, firstPosition, LITTLE_ENDIAN);
        final int checksumOffset = checksumOffset(copy);
        // This runs after every fsync, so it avoids SmallFile's checksum, which allocates.
        copy.putInt(checksumOffset, crc.reset().update(copy, 0, checksumOffset).value(), LITTLE_ENDIAN);
        file.put((int)(counter & 1) * COPY_LENGTH, copyBytes);
    }

    private void storeAndForce()
    {
        store();
        file.force(0, 2 * COPY_LENGTH);
    }
}

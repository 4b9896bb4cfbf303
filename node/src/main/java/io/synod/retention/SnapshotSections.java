// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.machine.Applier;
import io.synod.machine.MachineCalls;
import io.synod.machine.MachineState;
import io.synod.session.LogState;
import io.synod.session.LogStateCheck;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.support.AttachedFiles;

/** The sections of a snapshot file: the log's state, and the state machine's if there is one. */
public final class SnapshotSections
{
    /** The open sessions, in the format of {@link io.synod.session.SessionsCopy}. */
    public static final int SESSIONS = 1;

    /** What {@link MachineState#writeTo} has written. */
    public static final int MACHINE = 2;

    /** Positions of named subscriptions, in the format of {@link io.synod.session.SavedPositions}. */
    public static final int POSITIONS = 3;

    /** The membership, as in {@link io.synod.protocol.MembershipDescriptor}; empty for the initial membership. */
    public static final int MEMBERSHIP = 4;

    /**
     * The timers that the state machine schedules in {@code onStart}: their number, and each id, as big-endian longs.
     * A stored snapshot may lack this section.
     */
    public static final int START_TIMERS = 5;

    private static final int CHUNK_LENGTH = 64 << 10;

    private SnapshotSections()
    {
    }

    static SnapshotHead head(final LogState state, final int epoch)
    {
        return new SnapshotHead(state.slot(), state.ballot(), state.nextSequence(), state.timeNs(), epoch);
    }

    /** {@code onProgress} runs repeatedly while files are attached to the snapshot. */
    static void write(
        final SnapshotWriter writer, final LogState state, final MachineState machine, final Runnable onProgress)
        throws IOException
    {
        write(writer, SESSIONS, state.sessions());
        write(writer, POSITIONS, state.positions());
        write(writer, MEMBERSHIP, state.membership());
        if (machine != null)
        {
            final AttachedFiles files = AttachedFiles.use(
                writer.isOnDisk() ? file -> writer.attach(file, onProgress) : null,
                (number, target) -> writer.extract(number, target, onProgress));
            try (files; OutputStream out = writer.section(MACHINE))
            {
                machine.writeTo(out);
            }
            final long[] ids = machine.startTimers();
            final ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (1 + ids.length));
            bytes.asLongBuffer().put(ids.length).put(ids);
            write(writer, START_TIMERS, new UnsafeBuffer(bytes.array()));
        }
    }

    /**
     * Restores a snapshot's state machine, as {@link Applier#restore} does. The attached files are verified first, so
     * damage to them leaves the state machine untouched.
     */
    public static void restore(final SnapshotReader reader, final Applier applier) throws IOException
    {
        reader.verifyFiles();
        final Runnable onProgress = MachineCalls.progressOf(applier);
        final AttachedFiles files =
            AttachedFiles.use(null, (number, target) -> reader.extract(number, target, onProgress));
        try (files; InputStream in = reader.section(MACHINE))
        {
            applier.restore(in);
        }
    }

    /**
     * Returns a test of whether the writer of a snapshot scheduled a timer in {@code onStart}. It accepts every id if
     * the snapshot does not say.
     */
    public static LongPredicate readStartTimers(final SnapshotReader reader) throws IOException
    {
        try (InputStream in = reader.section(START_TIMERS))
        {
            final LongBuffer longs = ByteBuffer.wrap(in.readAllBytes()).asLongBuffer();
            return timerId -> longs.limit() == 0 ||
                IntStream.range(1, longs.limit()).anyMatch(index -> longs.get(index) == timerId);
        }
    }

    private static void write(final SnapshotWriter writer, final int section, final DirectBuffer bytes)
        throws IOException
    {
        try (OutputStream out = writer.section(section))
        {
            final byte[] chunk = new byte[Math.min(CHUNK_LENGTH, bytes.capacity())];
            for (int at = 0; at < bytes.capacity(); at += CHUNK_LENGTH)
            {
                final int length = Math.min(CHUNK_LENGTH, bytes.capacity() - at);
                bytes.getBytes(at, chunk, 0, length);
                out.write(chunk, 0, length);
            }
        }
    }

    /** Reads the state of the log from a snapshot. Throws {@link IOException} if the snapshot is damaged. */
    public static LogState readLog(final SnapshotReader reader) throws IOException
    {
        final SnapshotHead head = reader.head();
        try (InputStream sessions = reader.section(SESSIONS);
            InputStream positions = reader.section(POSITIONS);
            InputStream membership = reader.section(MEMBERSHIP))
        {
            final LogState state = new LogState(
                head.slot(), head.ballot(), head.nextSequence(), head.timeNs(),
                new UnsafeBuffer(sessions.readAllBytes()), new UnsafeBuffer(positions.readAllBytes()),
                new UnsafeBuffer(membership.readAllBytes()));
            if (!LogStateCheck.areSessions(state.sessions()))
            {
                throw reader.rejectSection(SESSIONS, "the sessions are malformed");
            }
            if (!LogStateCheck.arePositions(state.positions()))
            {
                throw reader.rejectSection(POSITIONS, "the subscription positions are malformed");
            }
            if (!LogStateCheck.isMembership(state.membership()))
            {
                throw reader.rejectSection(MEMBERSHIP, "the membership is malformed");
            }
            return state;
        }
    }

    /**
     * The state of the log in the newest readable snapshot whose slot is in a range, inclusive; {@link LogState#EMPTY}
     * if there is none.
     */
    public static LogState newestLog(final SnapshotStore store, final long fromSlot, final long throughSlot)
    {
        for (final SnapshotInfo info : store.list())
        {
            if (info.head().slot() < fromSlot || info.head().slot() > throughSlot)
            {
                continue;
            }
            try (SnapshotReader reader = store.open(info))
            {
                return readLog(reader);
            }
            catch (final IOException damaged)
            {
                // The store now lists this snapshot as damaged. Try the next older one.
            }
        }
        return LogState.EMPTY;
    }

    /** Whether a readable snapshot has the state of a state machine. */
    public static boolean anyHasMachine(final SnapshotStore store)
    {
        for (final SnapshotInfo info : store.list())
        {
            try (SnapshotReader reader = store.open(info))
            {
                if (reader.sectionLength(MACHINE) > 0)
                {
                    return true;
                }
            }
            catch (final IOException damaged)
            {
                // The store now lists this snapshot as damaged. Try the next older one.
            }
        }
        return false;
    }

    /**
     * Opens the oldest intact snapshot that fits a log with these first and last slots; null if there is none. The
     * oldest gives the most choice, because a backup can be restored only to a command after its snapshot. If {@code
     * isMachineNeeded} is set, snapshots without a state machine's state are skipped. Any damage found is reported.
     * With {@code isVerified}, every byte is read first, for a caller that has no other member to turn to.
     */
    static SnapshotReader openForBackup(
        final SnapshotStore store,
        final long firstSlot,
        final long lastSlot,
        final boolean isMachineNeeded,
        final boolean isVerified,
        final Consumer<Throwable> reports)
    {
        final List<SnapshotInfo> known = store.list();
        for (int i = known.size() - 1; i >= 0; i--)
        {
            final long slot = known.get(i).head().slot();
            if (slot < firstSlot - 1 || slot > lastSlot)
            {
                continue;
            }
            try
            {
                if (isVerified)
                {
                    store.verify(known.get(i));
                }
                final SnapshotReader reader = store.open(known.get(i));
                if (!isMachineNeeded || reader.sectionLength(MACHINE) > 0)
                {
                    return reader;
                }
                reader.close();
            }
            catch (final IOException damaged)
            {
                reports.accept(damaged);
            }
        }
        return null;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.agrona.CloseHelper;

import io.synod.backup.SkippedLines;
import io.synod.feed.EntryReader;
import io.synod.journal.Durability;
import io.synod.member.config.MemberConfig;
import io.synod.replica.Replica;
import io.synod.retention.BackupSender;
import io.synod.retention.RetentionConfig;
import io.synod.retention.RetentionManager;
import io.synod.retention.SnapshotMailbox;
import io.synod.retention.SnapshotSource;
import io.synod.retention.SnapshotThrottle;
import io.synod.retention.SnapshotTransfer;
import io.synod.retention.TruncatableLog;
import io.synod.role.Limits;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SnapshotEncoder;

/** A member's snapshot files, and the state that its threads share to take, send and fetch snapshots. */
public final class MemberSnapshots implements AutoCloseable
{
    /** The disk space reserved for a snapshot is at most the disk size divided by this. */
    private static final int RESERVE_PART = 32;

    private static final int SESSION_LENGTH = 32;

    private final MemberConfig config;
    /** Receives errors that do not stop the member. */
    public final Consumer<Throwable> reports;
    public final SnapshotStore store;
    public final SnapshotMailbox mailbox = new SnapshotMailbox();
    public final SnapshotThreads.Lane writer;
    private final SnapshotThrottle throttle;
    /** The last sequence that the application has released. */
    public final AtomicLong released = new AtomicLong();

    /** Opens the files. The member's journal must be locked already. */
    public MemberSnapshots(final MemberConfig config, final SnapshotThreads writers, final Consumer<Throwable> reports)
    {
        this.config = config;
        this.reports = reports;
        store = SnapshotStore.open(
            config.environment().openSnapshots(config.directory()),
            config.journal().durability() == Durability.FLUSHED);
        writer = writers.newLane(reports);
        throttle = writers.turns;
        // DiskReport sets the reserve of a named log, once the log is long enough to be truncated.
        store.reserve(config.isNamed() ? 0 : Math.min(longestSessions(), diskBytes() / RESERVE_PART));
    }

    /** Creates the sender and receiver of snapshots. It runs on the feeder thread, which may block on the disk. */
    public SnapshotTransfer newTransfer(final boolean hasMachine)
    {
        return new SnapshotTransfer(store, mailbox, hasMachine, reports);
    }

    /** Creates the backup sender. It runs on the feeder thread, which may block on the disk. */
    public BackupSender newBackupSender(
        final EntryReader log, final boolean hasMachine, final BooleanSupplier isUpgraded)
    {
        return new BackupSender(
            new BackupSender.Parts(
                store, mailbox, log, reports, () -> SkippedLines.read(config.directory()), isUpgraded),
            hasMachine, config.identity().clusterId(), config.environment()::time, MemberConfig.MAX_PART_LENGTH);
    }

    /**
     * The maximum size of a snapshot that contains only the client sessions, as it does without a state machine. Disk
     * space is reserved only for this much. A state machine's snapshot can instead reuse the space of an older
     * snapshot, which is obsolete once the log is truncated up to the newest one.
     */
    private long longestSessions()
    {
        final Limits limits = config.replica().limits();
        // A session's sequences are stored twice: one by one, and as runs.
        return limits.maxSessions() * (SESSION_LENGTH + (2L * limits.rememberedRequests() + 2) * Long.BYTES);
    }

    /** The size of the member's disk; unlimited if it is unknown. */
    public long diskBytes()
    {
        final long length = config.environment().totalBytes(config.directory());
        return length > 0 ? length : RetentionConfig.ALL;
    }

    /** Creates the retention manager, which runs on the replica thread. */
    public RetentionManager newRetentionManager(
        final RetentionConfig retention,
        final Replica replica,
        final TruncatableLog log,
        final SnapshotSource machine,
        final PeerIdentity identity,
        final FrameSink peers)
    {
        final RetentionManager manager = new RetentionManager(
            retention,
            new RetentionManager.Parts(replica, log, machine, store, mailbox,
                new SnapshotEncoder(identity, peers), writer, reports),
            config.replica().timing().leaderTimeoutNs());
        manager.share(throttle);
        return manager;
    }

    /** Call this only when the member's threads have stopped. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(writer, store);
    }
}

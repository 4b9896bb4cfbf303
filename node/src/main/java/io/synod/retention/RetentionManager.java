// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.synod.clock.ExpiryClock;
import io.synod.replica.Replica;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.SnapshotEncoder;
import io.synod.transport.SnapshotInbox;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;
import io.synod.transport.client.TruncationBlocker;

/**
 * The replica thread's part of log retention. It takes snapshots, and truncates the log up to the older of the two
 * newest snapshots. If truncation cannot wait for a second snapshot, as on a full disk, a single verified one is
 * enough. It also fetches a snapshot from a peer if this member needs slots that no peer's log still has.
 */
public final class RetentionManager extends RetentionPart
{
    /** Limits how often {@link #blocker} is recomputed, which needs a search of the log. */
    private static final long BLOCKER_INTERVAL_NS = 1_000_000_000L;

    private RetentionConfig config;
    private final SnapshotTaker taker;
    private final SnapshotRequest requests;
    private final SnapshotFetch fetch;
    private final ReleasedCommands released;
    private final Truncation truncation;
    private final FullDisk fullDisk;
    private final TruncationSnapshot cover;
    private final SnapshotRenewal renewal;
    private final EarlySnapshots early;
    private final Cleaner cleaner;
    private final Erasure erasure;
    private long leftBytes = -1;
    private TruncationBlocker blocker = TruncationBlocker.NOTHING;
    private long blockerCheckedNs = Long.MIN_VALUE / 2;
    private long retainedPosition;
    private long checkedPosition;
    private List<SnapshotInfo> checkedSnapshots = List.of();

    /** The dependencies of a manager. {@code machine} is null if the member has no state machine. */
    public record Parts(
        Replica replica,
        TruncatableLog log,
        SnapshotSource machine,
        SnapshotStore store,
        SnapshotMailbox mailbox,
        SnapshotEncoder wire,
        Executor writer,
        Consumer<Throwable> reports)
    {
    }

    /** Creates a manager. If fetching a snapshot makes no progress for {@code timeoutNs}, it asks another peer. */
    public RetentionManager(final RetentionConfig config, final Parts parts, final long timeoutNs)
    {
        super(parts);
        this.config = config;
        released = new ReleasedCommands(
            replica.memberId(), replica.view().currentMembership(), log, parts.wire());
        fetch = new SnapshotFetch(parts, released, this::onWanted, this::isLogKept, this::mustSkipLog, timeoutNs);
        taker = new SnapshotTaker(parts, fetch, config.snapshotInterval());
        requests = new SnapshotRequest(taker, store);
        truncation = new Truncation(config, parts, released);
        fullDisk = new FullDisk(parts, truncation, taker);
        cover = new TruncationSnapshot(parts, taker);
        renewal = new SnapshotRenewal(parts, taker, cover);
        early = new EarlySnapshots(parts, taker, cover);
        cleaner = new Cleaner(parts, truncation, cover);
        cleaner.retain(config.ageNs(), false);
        erasure = new Erasure(parts, truncation, cover);
    }

    /**
     * Sets the throttle that this log shares with the node's other logs. It spaces out the snapshots that are taken
     * only to delete records.
     */
    public void share(final SnapshotThrottle throttle)
    {
        cover.share(throttle);
    }

    /** Sets the clock by which commands expire. */
    public void expireBy(final ExpiryClock clock)
    {
        truncation.expiry.clock(clock);
    }

    /** Deletes the commands up to a sequence, whatever the retention is; 0 for none. Call {@link #retain} next. */
    public void deleteThrough(final long sequence)
    {
        cleaner.deleteThrough(sequence);
    }

    /**
     * Applies a new retention, and caps the log at {@code maxBytes}: see {@link SizeCap}. A member also calls this at
     * startup. Until then, size limits act only as the log grows.
     */
    public void retain(final RetentionConfig newConfig, final long maxBytes)
    {
        // Changed limits make the cleaner truncate at once. Otherwise a busy log with a state machine is truncated only
        // when it has two snapshots.
        final boolean isChanged = newConfig.bytes() != config.bytes() || newConfig.ageNs() != config.ageNs();
        config = SizeCap.fit(newConfig, maxBytes, log.segmentLength());
        truncation.retain(config, maxBytes);
        taker.interval(config.snapshotInterval());
        cleaner.retain(config.ageNs(), config.isLimited() && (isChanged || machine == null));
        cleaner.watchSize();
        checkedSnapshots = List.of();
        blockerCheckedNs -= BLOCKER_INTERVAL_NS;
    }

    /** Whether a snapshot is partly received. Its thread must then learn of new decisions, which may obsolete it. */
    public boolean isReceiving()
    {
        return mailbox.progress.length() > 0;
    }

    public SnapshotInbox inbox()
    {
        return fetch;
    }

    public int work(final long nowNs)
    {
        released.work(nowNs);
        reserveSpace();
        final boolean isTruncating = isTruncating();
        final int workCount = fetch.work(nowNs) + taker.work(isTruncating && !fetch.isInstalling());
        requests.work();
        final int renewalWork = renewal.work(nowNs) + early.work(nowNs);
        return workCount + renewalWork + findBlocker(nowNs) + (isTruncating ? truncate() + fullDisk.work(nowNs) : 0) +
            cleaner.work(nowNs) + erasure.work(nowNs);
    }

    /** For how long {@link #work} need not be called if nothing arrives, as in {@link Replica#restNs}. */
    public long restNs()
    {
        final boolean isMachineBehind = machine != null && machine.appliedThrough() < replica.decidedThrough();
        if (taker.isAtWork() || fetch.isAtWork() || isMachineBehind)
        {
            return 0;
        }
        // Once a second: check a full disk, resend the released sequence to the peers, and update blocker().
        final boolean isBlockerStale = retainedPosition != log.tailPosition();
        final long restNs =
            log.isOutOfSpace() || released.isRepeated() || isBlockerStale ? BLOCKER_INTERVAL_NS : Replica.UNTIL_WOKEN;
        final long untilDeletionNs = Math.min(cleaner.restNs(), erasure.restNs());
        return Math.min(Math.min(restNs, early.restNs()), Math.min(renewal.restNs(), untilDeletionNs));
    }

    /**
     * Keeps new journal files from using the space that the next snapshot needs. On a full disk, an older snapshot is
     * usually deleted to make room. The journal must not take the freed space while the new snapshot is being written.
     */
    private void reserveSpace()
    {
        final long needed = store.lackingReserve() +
            (log.isOutOfSpace() && taker.isAtWork() ? store.expectedLength() : 0);
        if (needed != leftBytes)
        {
            leftBytes = needed;
            log.leave(needed);
        }
    }

    /**
     * Records that this member's application no longer needs the commands up to a sequence, inclusive; 0 for none. This
     * has an effect only without a state machine and without retention limits.
     */
    public void release(final long throughSequence)
    {
        released.release(replica.memberId(), throughSequence);
    }

    /**
     * Takes a snapshot for a client, which repeats its request with the same nonce until the snapshot is written.
     * Returns the snapshot's progress, or why there is none.
     */
    public SnapshotAnswer takeSnapshot(final long connectionId, final long nonce)
    {
        return requests.take(connectionId, nonce);
    }

    /** See {@link EarlySnapshots#checkIsTakingLast}. */
    public boolean checkIsTakingLastSnapshot()
    {
        return early.checkIsTakingLast();
    }

    /** Why the log is not being truncated; {@link TruncationBlocker#NOTHING} if nothing prevents it. */
    public TruncationBlocker blocker()
    {
        return blocker;
    }

    private int findBlocker(final long nowNs)
    {
        if (nowNs - blockerCheckedNs < BLOCKER_INTERVAL_NS)
        {
            return 0;
        }
        blockerCheckedNs = nowNs;
        retainedPosition = log.tailPosition();
        final TruncationBlocker before = blocker;
        blocker = currentBlocker();
        return blocker == before ? 0 : 1;
    }

    private TruncationBlocker currentBlocker()
    {
        if (machine != null && machine.isUnsupported())
        {
            return TruncationBlocker.MACHINE;
        }
        return isTruncating() ? truncation.blocker() : TruncationBlocker.WHOLE_LOG;
    }

    private boolean isTruncating()
    {
        return isLimited() || machine != null || released.throughSequence() > 0;
    }

    /** Whether the log is retained for its readers, and not only to rebuild a state machine. */
    private boolean isLogKept()
    {
        return machine == null || config.isLimited() || replica.positions().size() > 0;
    }

    /**
     * Whether the disk is full, only a peer's snapshot can free a file, and the options retain no commands. Named
     * subscriptions then read the skipped commands from the peers.
     */
    private boolean mustSkipLog()
    {
        return config.bytes() == 0 && config.ageNs() == RetentionConfig.ALL && log.isOutOfSpace() &&
            !log.isTruncatable(replica.decidedThrough(), Long.MAX_VALUE);
    }

    private boolean isLimited()
    {
        return config.isLimited() || truncation.isCapped() || cleaner.isDeleting();
    }

    /** Number of snapshots that were due since the last one succeeded; 0 if none are wanted. */
    public long missedSnapshots()
    {
        final boolean isWanted = isLimited() || released.throughSequence() > 0 ||
            machine != null && !machine.isUnsupported();
        return isWanted && !fetch.isInstalling() ? taker.missed() : 0;
    }

    public SnapshotOutcome snapshotOutcome()
    {
        return taker.outcome();
    }

    /** Called when a peer needs a snapshot. Takes a new one if none covers the slot. */
    private void onWanted(final long slot)
    {
        if (store.list().isEmpty() || store.list().get(0).head().slot() < slot)
        {
            taker.start();
        }
    }

    /**
     * Tries to truncate after each new snapshot. In between, it tries only once the log has grown somewhat, because
     * only whole files are deleted.
     */
    private int truncate()
    {
        final long tail = log.tailPosition();
        final List<SnapshotInfo> snapshots = store.list();
        if (snapshots == checkedSnapshots && tail - checkedPosition < config.snapshotInterval() / 16)
        {
            return 0;
        }
        checkedPosition = tail;
        checkedSnapshots = snapshots;
        if (snapshots.size() < SnapshotTaker.SNAPSHOTS_KEPT)
        {
            return 0;
        }
        return truncation.run(snapshots.get(SnapshotTaker.SNAPSHOTS_KEPT - 1).head().slot()) ? 1 : 0;
    }
}

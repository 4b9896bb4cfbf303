// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

import org.agrona.DirectBuffer;

import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.replica.ReplicaView;
import io.synod.session.LogState;
import io.synod.transport.SnapshotEncoder;
import io.synod.transport.SnapshotInbox;
import io.synod.transport.SnapshotPart;

/**
 * Fetches a snapshot when no peer's log reaches back to the slot that this member needs. It asks one peer after
 * another. A peer that still has the slot ignores the request, and sends entries instead. A leader also uses this class
 * to copy a follower's snapshot, if taking its own would block the leader's state machine. Peers' requests for
 * snapshots are forwarded to the {@link SnapshotTransfer}.
 */
final class SnapshotFetch extends RetentionPart implements SnapshotInbox
{
    /** The length of a window, which is the part of a snapshot that one request asks for. */
    static final int WINDOW_LENGTH = 512 << 10;

    /** The minimum time between two requests. It limits the rate to 50 MB/s, to leave room for other traffic. */
    private static final long WINDOW_NS = 10_000_000L;

    /** The maximum number of windows in flight, which is enough for 50 MB/s at a round trip of 150 ms. */
    private static final int MAX_WINDOWS = 15;

    private final ReplicaView view;
    private final SnapshotEncoder wire;
    private final ReleasedCommands released;
    private final LongConsumer onWanted;
    private final BooleanSupplier isLogKept;
    private final BooleanSupplier mustSkipLog;
    private final long baseTimeoutNs;
    private final PieceRing.Handler pieces;
    private final DeletedCodeWait deletedCode;
    private final BackfillReport backfill;
    private long seenNeededSlot = -1;
    private long seenOffset;
    private long movedNs;

    // These fields describe the last request.
    private int peer = MemberSet.NOBODY;
    private long askedNs;
    private long askedDigest;
    private long askedOffset = -WINDOW_LENGTH;
    private boolean isRepeated;
    /** Whether the transfer has advanced since the last timeout. */
    private boolean isFlowing;
    private boolean hasPieceArrived;

    /** The lowest slot that a snapshot to be copied must cover; {@link Slot#NONE} unless a copy is wanted. */
    private long copyFrom = Slot.NONE;
    private boolean isCopyDue;
    /** A snapshot that is completely received, but not installed yet; null if there is none. */
    private LogState received;

    /**
     * {@code isLogKept} tells whether readers may need the commands that a snapshot covers, and {@code mustSkipLog}
     * whether this member has to continue without them even so.
     */
    SnapshotFetch(
        final RetentionManager.Parts parts,
        final ReleasedCommands released,
        final LongConsumer onWanted,
        final BooleanSupplier isLogKept,
        final BooleanSupplier mustSkipLog,
        final long baseTimeoutNs)
    {
        super(parts);
        view = replica.view();
        wire = parts.wire();
        pieces = wire::sendSnapshotPiece;
        deletedCode = new DeletedCodeWait(machine);
        backfill = new BackfillReport(parts);
        this.released = released;
        this.onWanted = onWanted;
        this.isLogKept = isLogKept;
        this.mustSkipLog = mustSkipLog;
        this.baseTimeoutNs = baseTimeoutNs;
        // The member may have stopped between receiving a snapshot and installing it.
        final LogState ahead = SnapshotSections.newestLog(store, replica.decidedThrough() + 1, Long.MAX_VALUE);
        received = ahead.slot() == Slot.NONE ? null : ahead;
    }

    /** Starts to copy a follower's snapshot, which equals the one that this leader would take at the same slot. */
    void copy(final long fromSlot)
    {
        copyFrom = fromSlot;
        isCopyDue = true;
    }

    /** Whether a received snapshot waits to be installed. */
    boolean isInstalling()
    {
        return received != null;
    }

    /** Whether a requested copy has not arrived yet. */
    boolean isCopying()
    {
        return copyFrom != Slot.NONE;
    }

    int work(final long nowNs)
    {
        // A former leader may need to catch up, which takes priority over the copy.
        if (replica.role() != Role.LEADER)
        {
            copyFrom = Slot.NONE;
        }
        isCopyDue &= isCopying();
        final int workCount = mailbox.toSend.read(pieces);
        if (received == null)
        {
            received = mailbox.complete.poll();
        }
        deletedCode.work(nowNs, received == null ? seenOffset : replica.decidedThrough(),
            view.currentMembership().peersOf(replica.memberId()) != MemberSet.EMPTY);
        return workCount + (received == null ? fetch(nowNs) : install());
    }

    /** Whether this member sends or needs a snapshot, or may need one because a peer is ahead of it. */
    boolean isAtWork()
    {
        return received != null || !mailbox.toSend.isEmpty() || isCopying() ||
            deletedCode.isPossible(replica.decidedThrough()) || ahead(neededSlot()) != MemberSet.EMPTY;
    }

    /** Installs the received snapshot. A member that is campaigning, or whose journal is full, tries again later. */
    private int install()
    {
        if (replica.decidedThrough() < received.slot() && !tryInstall())
        {
            // No other truncation can free the files of skipped slots, which are not decided here yet.
            return log.isOutOfSpace() && log.truncate(log.firstSlotKept() - 1, Long.MAX_VALUE) ? 1 : 0;
        }
        if (isMachineCutOff())
        {
            machine.restore(received.slot());
        }
        if (received.slot() >= copyFrom)
        {
            copyFrom = Slot.NONE;
        }
        received = null;
        return 1;
    }

    private boolean tryInstall()
    {
        final boolean isInstalled =
            (isLogKept.getAsBoolean() || received.positions().capacity() > 0) && !mustSkipLog.getAsBoolean() ?
            replica.snapshots().installAfterBackfill(received) : replica.snapshots().install(received);
        backfill.work();
        return isInstalled;
    }

    private int fetch(final long nowNs)
    {
        final long needed = neededSlot();
        final SnapshotMailbox.Progress progress = mailbox.progress;
        if (progress.length() > 0)
        {
            mailbox.neededSlot = needed;
        }
        if (needed != seenNeededSlot || progress.nextOffset() != seenOffset)
        {
            isFlowing = progress.nextOffset() > seenOffset;
            seenNeededSlot = needed;
            seenOffset = progress.nextOffset();
            movedNs = nowNs;
            isRepeated = false;
        }
        // Count any piece as progress, even a useless one (a duplicate, or one that follows a lost piece). Such pieces
        // delay the useful ones, and asking again would only cause more duplicates.
        movedNs = hasPieceArrived ? nowNs : movedNs;
        hasPieceArrived = false;
        // A peer that lacks the requested snapshot sends a different one from its start.
        final long windowStart = progress.digest() == askedDigest ? askedOffset : 0;
        final long nextWindow = Math.max(progress.nextOffset(), windowStart + WINDOW_LENGTH);
        final boolean isWindowDue = nextWindow < progress.length() && nowNs - askedNs >= WINDOW_NS &&
            nextWindow - progress.nextOffset() <= (windowsInFlight(progress) - 1L) * WINDOW_LENGTH;
        final long timeoutNs = baseTimeoutNs + 2 * view.roundTripNs(peer);
        final boolean isLate = isCopyDue || nowNs - movedNs >= timeoutNs && nowNs - askedNs >= timeoutNs;
        if (!isWindowDue && !isLate)
        {
            return 0;
        }
        if (isLate)
        {
            isFlowing = false;
            turnTo(ahead(needed), progress.nextOffset() > 0 || store.hasFiles());
            if (peer == MemberSet.NOBODY)
            {
                movedNs = nowNs;
            }
        }
        final long offset = isLate ? progress.nextOffset() : nextWindow;
        if (peer == MemberSet.NOBODY ||
            !wire.sendSnapshotRequest(peer, needed, progress.digest(), offset, !isLogOfUse(needed)))
        {
            return 0;
        }
        isCopyDue = false;
        askedNs = nowNs;
        askedDigest = progress.digest();
        askedOffset = offset;
        return 1;
    }

    /**
     * Returns how many windows may be in flight. That is more than one only while the peer is sending the requested
     * snapshot, and never more than fit in the mailbox.
     */
    private int windowsInFlight(final SnapshotMailbox.Progress progress)
    {
        return isFlowing && progress.digest() == askedDigest ?
            Math.min(windowsFor(peer), mailbox.received.capacity() / WINDOW_LENGTH - 1) : 1;
    }

    /** Returns the number of windows that fill the round trip to a peer; 1 until that is measured. */
    private int windowsFor(final int sender)
    {
        return (int)Math.min(MAX_WINDOWS, 1 + view.roundTripNs(sender) / WINDOW_NS);
    }

    /** Whether the peer may send log entries instead of a snapshot. A full disk has no space for them. */
    private boolean isLogOfUse(final long needed)
    {
        return !isCopying() && !deletedCode.isWaiting() && needed >= log.firstSlotKept() &&
            (!log.isOutOfSpace() || isLogKept.getAsBoolean() && !mustSkipLog.getAsBoolean());
    }

    /**
     * Chooses the next peer after neither the log nor the snapshot has advanced. With a partial snapshot, the same peer
     * gets one more try, because other peers may have different snapshots, which would waste the received part. The
     * same goes for attached files, most of which the same peer's next snapshot shares.
     */
    private void turnTo(final long ahead, final boolean isPartHere)
    {
        isRepeated = isPartHere && !isRepeated && MemberSet.contains(ahead, peer);
        if (!isRepeated)
        {
            peer = MemberSet.nextInTurn(ahead, peer);
        }
    }

    /** The first slot that this member lacks: for its log, or for its state machine. */
    private long neededSlot()
    {
        if (isCopying())
        {
            return copyFrom;
        }
        // A machine that is restoring a snapshot only seems to be cut off.
        final boolean isForMachine = machine != null && !machine.isRestoring() && isMachineCutOff();

        return (isForMachine ? machine.appliedThrough() : replica.decidedThrough()) + 1;
    }

    /** Whether the log no longer has the next entry that the state machine needs, or its code cannot run that. */
    private boolean isMachineCutOff()
    {
        return machine != null && (machine.appliedThrough() + 1 < log.firstSlotKept() || deletedCode.isWaiting());
    }

    private long ahead(final long neededSlot)
    {
        long ahead = MemberSet.EMPTY;
        final long peers = view.currentMembership().peersOf(replica.memberId());
        for (int id = MemberSet.first(peers); id != MemberSet.NOBODY; id = MemberSet.next(peers, id))
        {
            if (view.isHeard(id) && view.decidedThroughOf(id) >= neededSlot)
            {
                ahead = MemberSet.with(ahead, id);
            }
        }
        return ahead;
    }

    @Override
    public void onSnapshotRequest(
        final int from, final long neededSlot, final long digest, final long offset, final boolean isAlways)
    {
        if (neededSlot < log.firstSlotKept() || isAlways)
        {
            mailbox.requests.add(new SnapshotMailbox.Request(from, neededSlot, digest, offset));
            if (isAlways)
            {
                // Take a new snapshot if none covers the needed slot. For a request from the leader, take a new one
                // only if this member has no snapshot at all.
                onWanted.accept(Ballot.memberId(replica.leaderBallot()) == from ? Slot.NONE : neededSlot);
            }
        }
    }

    @Override
    public void onSnapshotPiece(
        final int from, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
    {
        final long needed = neededSlot();
        if (part.slot() >= needed)
        {
            mailbox.neededSlot = needed;
            hasPieceArrived |= from == peer && view.roundTripNs(from) != 0;
            mailbox.received.expect((windowsFor(from) + 1) * WINDOW_LENGTH);
            // A piece that does not fit is dropped, and requested again.
            mailbox.received.write(from, part, buffer, index, length);
        }
    }

    @Override
    public void onReleased(final int from, final long throughSequence)
    {
        released.release(from, throughSequence);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.snapshot.IncomingSnapshot;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.SnapshotPart;

/**
 * Reads snapshots for peers that request one, and writes the snapshot that this member receives. Runs on a thread that
 * may block on the disk.
 */
public final class SnapshotTransfer implements AutoCloseable
{
    private static final int PIECE_LENGTH = 16 << 10;

    /** A peer that has sent no request for this long has finished, or is gone. */
    private static final long SENDING_TIMEOUT_NS = 60_000_000_000L;

    private static final class Sending
    {
        private final int peer;
        private final SnapshotReader reader;
        private long offset;
        private long limit;
        private long askedNs;

        private Sending(final int peer, final SnapshotReader reader)
        {
            this.peer = peer;
            this.reader = reader;
        }
    }

    private final SnapshotStore store;
    private final SnapshotMailbox mailbox;
    private final boolean isMachineWanted;
    private final Consumer<Throwable> reports;
    private final UnsafeBuffer piece = new UnsafeBuffer(0, 0);
    private final List<Sending> sendings = new ArrayList<>();
    private IncomingSnapshot incoming;
    /** The digest of the last snapshot with attached files that was received. */
    private long completedDigest;
    private long nowNs;

    /**
     * The mailbox is shared with the replica thread. If {@code isMachineWanted} is set, snapshots without a state
     * machine's state are rejected. {@code reports} receives errors that do not stop the member.
     */
    public SnapshotTransfer(
        final SnapshotStore store,
        final SnapshotMailbox mailbox,
        final boolean isMachineWanted,
        final Consumer<Throwable> reports)
    {
        this.store = store;
        this.mailbox = mailbox;
        this.isMachineWanted = isMachineWanted;
        this.reports = reports;
    }

    /** Does the work that is due at this monotonic time, in nanoseconds. */
    public int work(final long now)
    {
        nowNs = now;
        int workCount = mailbox.received.read(this::onPiece);
        if (incoming != null && incoming.info().head().slot() < mailbox.neededSlot)
        {
            // The member has caught up in another way, so the rest will never be requested.
            incoming.discard();
            giveUp();
            workCount++;
        }
        for (SnapshotMailbox.Request asked = mailbox.requests.poll(); asked != null; asked = mailbox.requests.poll())
        {
            onRequest(asked);
            workCount++;
        }
        for (int i = sendings.size() - 1; i >= 0; i--)
        {
            workCount += send(sendings.get(i));
        }
        return workCount;
    }

    // The following methods send snapshots to peers.

    private void onRequest(final SnapshotMailbox.Request asked)
    {
        Sending sending = sendings.stream().filter(each -> each.peer == asked.peer()).findFirst().orElse(null);
        if (sending != null && isRepeated(sending, asked))
        {
            verify(sending.reader.info());
            end(sending);
            sending = null;
        }

        if (sending != null && sending.reader.info().digest() != asked.digest())
        {
            end(sending);
            sending = null;
        }
        if (sending == null)
        {
            sending = begin(asked);
        }
        if (sending != null)
        {
            final boolean isContinued = sending.reader.info().digest() == asked.digest();
            final long from = isContinued ? asked.offset() : 0;
            // If this request continues the previous window, do not skip the unsent rest of that window. A distant peer
            // requests the next window before it has received the previous one.
            sending.offset = from == sending.limit ? sending.offset : from;
            sending.limit = Math.min(sending.reader.info().length(), from + SnapshotFetch.WINDOW_LENGTH);
            sending.askedNs = nowNs;
        }
    }

    /** Whether the peer was sent a whole snapshot that it still needs, and starts again. */
    private static boolean isRepeated(final Sending sending, final SnapshotMailbox.Request asked)
    {
        final SnapshotInfo info = sending.reader.info();
        return sending.offset == info.length() && asked.neededSlot() <= info.head().slot() &&
            (asked.digest() != info.digest() || asked.offset() == 0);
    }

    /**
     * Pieces are sent unchecked, so the peer may have rejected a snapshot that has decayed here. The store then stops
     * listing it, and the member replaces it.
     */
    private void verify(final SnapshotInfo info)
    {
        try
        {
            store.verify(info);
        }
        catch (final IOException damaged)
        {
            reports.accept(damaged);
        }
    }

    /** Opens the snapshot that the peer has partly received, or else the newest. Null if none is useful to it. */
    private Sending begin(final SnapshotMailbox.Request asked)
    {
        final List<SnapshotInfo> known = store.list();
        SnapshotInfo chosen = known.isEmpty() ? null : known.get(0);
        for (final SnapshotInfo info : known)
        {
            if (info.digest() == asked.digest())
            {
                chosen = info;
            }
        }
        if (chosen == null || chosen.head().slot() < asked.neededSlot())
        {
            return null;
        }
        try
        {
            final Sending sending = new Sending(asked.peer(), store.open(chosen));
            sendings.add(sending);
            if (piece.capacity() == 0)
            {
                piece.wrap(new byte[PIECE_LENGTH]);
            }
            return sending;
        }
        catch (final IOException damaged)
        {
            reports.accept(damaged);
            return null;
        }
    }

    private int send(final Sending sending)
    {
        int sent = 0;
        try
        {
            while (sending.offset < sending.limit)
            {
                final int length = sending.reader.readPiece(
                    sending.offset, piece, 0, (int)Math.min(PIECE_LENGTH, sending.limit - sending.offset));
                if (!mailbox.toSend.write(sending.peer, part(sending), piece, 0, length))
                {
                    return sent;
                }
                sending.offset += length;
                sent++;
            }
            if (nowNs - sending.askedNs >= SENDING_TIMEOUT_NS)
            {
                end(sending);
            }
        }
        catch (final IOException damaged)
        {
            reports.accept(damaged);
            end(sending);
        }
        return sent;
    }

    private void end(final Sending sending)
    {
        sendings.remove(sending);
        sending.reader.close();
    }

    private static SnapshotPart part(final Sending sending)
    {
        final SnapshotInfo info = sending.reader.info();
        final SnapshotHead head = info.head();
        return new SnapshotPart(head.slot(), head.ballot(), head.nextSequence(), head.timeNs(), head.epoch(),
            info.length(), info.writtenMs(), info.digest(), sending.offset);
    }

    // The following methods receive snapshots from peers.

    private boolean onPiece(
        final int peer, final SnapshotPart part, final DirectBuffer buffer, final int index, final int length)
    {
        if (incoming == null && part.digest() == completedDigest && part.offset() > 0)
        {
            // The rest of the last window, with files that this member already had.
            return true;
        }
        try
        {
            if (incoming == null || incoming.info().digest() != part.digest())
            {
                begin(part);
            }
            incoming.write(part.offset(), buffer, index, length);
            mailbox.progress = new SnapshotMailbox.Progress(part.digest(), incoming.nextOffset(), part.length());
            if (incoming.nextOffset() == part.length())
            {
                complete();
            }
        }
        catch (final IOException refused)
        {
            // A damaged piece is requested again. If it keeps arriving damaged, another peer is asked.
            reports.accept(refused);
            if (!(refused instanceof SnapshotDamage))
            {
                // The file cannot be written, so abandon the transfer.
                giveUp();
            }
        }
        return true;
    }

    private void begin(final SnapshotPart part) throws IOException
    {
        giveUp();
        incoming = store.receive(new SnapshotInfo(
            new SnapshotHead(part.slot(), part.ballot(), part.nextSequence(), part.timeNs(), part.epoch()),
            part.length(), part.writtenMs(), part.digest()));
    }

    private void complete() throws IOException
    {
        final SnapshotInfo info = incoming.finish();
        completedDigest = store.fileCount(info) > 0 ? info.digest() : 0;
        incoming = null;
        mailbox.progress = SnapshotMailbox.Progress.NONE;
        try (SnapshotReader reader = store.open(info))
        {
            if (isMachineWanted && reader.sectionLength(SnapshotSections.MACHINE) == 0)
            {
                throw new IOException("the snapshot for slot " + info.head().slot() + " has no state for the state " +
                    "machine that this member hosts: all members must host the same one");
            }
            mailbox.complete.add(SnapshotSections.readLog(reader));
        }
        store.keepNewest(SnapshotTaker.SNAPSHOTS_KEPT);
    }

    private void giveUp()
    {
        CloseHelper.close(incoming);
        incoming = null;
        mailbox.progress = SnapshotMailbox.Progress.NONE;
    }

    /** Closes all files. A partly received snapshot can be resumed after a restart. */
    @Override
    public void close()
    {
        new ArrayList<>(sendings).forEach(this::end);
        giveUp();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;

import org.agrona.concurrent.NanoClock;

import io.synod.journal.Syncer;
import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.protocol.Entry;
import io.synod.role.Acceptor;

/**
 * Writes the journal of a restored member, through the acceptor that will replay it. The member looks as if it had got
 * everything from a peer: a snapshot for what was truncated, and then each entry as a decided one.
 * <p>
 * <b>Why members that were made so never decide something else in an old slot.</b> All of them begin with
 * {@code decidedThrough = acceptedThrough = N}, the last slot of the backup, because each record says of its slot that
 * it is decided. None has a chain: {@code chainBallot} is none, and {@code chainFrom} is {@code N + 1}. So the promises
 * to the first candidate have nothing to recover, its fence is {@code N}, and it proposes from {@code N + 1} on.
 * {@code promisedBallot} is the greatest ballot of the old cluster that the entries name. Candidates go above it, so
 * each new entry has a higher ballot than all old ones, as every log must. What the old cluster promised or accepted
 * beyond the backup does not count: its members are strangers, because each directory gets a new incarnation.
 * <p>
 * All that needs the same {@code N} on all members. With different ones, those that know less could form a quorum and
 * fill slots that the others know to be decided. So members tell each other at their first start what they were
 * restored from, and do not take part if that differs ({@link RestoreMark}).
 */
final class RestoredLog
{
    /** Bytes that are appended between two forces. */
    private static final long FORCE_STEP = 8L << 20;

    private final Journal journal;
    private final Syncer syncer;
    private final NanoClock clock;
    private final Acceptor acceptor;
    private final AcceptorState state = new AcceptorState();
    private long forcedPosition;

    /** Begins with an empty journal. */
    RestoredLog(final Journal journal, final Syncer syncer, final NanoClock clock)
    {
        this.clock = clock;
        this.journal = journal;
        this.syncer = syncer;
        acceptor = new Acceptor(journal);
    }

    /** Begins the log behind a slot that only a snapshot stands for. */
    void beginBehind(final long slot, final long ballot) throws IOException
    {
        while (acceptor.install(ballot, slot) == Journal.FULL)
        {
            makeRoom();
        }
    }

    /** Appends the entry of the next slot. */
    void append(final Entry entry) throws IOException
    {
        while (acceptor.takeDecided(entry) == Journal.FULL)
        {
            makeRoom();
        }
        if (journal.isStateDue() && acceptor.describe(state))
        {
            // As a running member does, so that the log can be truncated here one day. If there is no room now, the
            // next entry brings it.
            journal.appendState(state.decided(entry.slot(), entry.timeNs()));
        }
        if (journal.tailPosition() - forcedPosition >= FORCE_STEP)
        {
            forcedPosition = journal.tailPosition();
            syncer.doWork(clock.nanoTime());
        }
    }

    /** The first slot that the new cluster decides. */
    long nextSlot()
    {
        return acceptor.acceptedThrough() + 1;
    }

    private void makeRoom() throws IOException
    {
        syncer.doWork(clock.nanoTime());
        if (syncer.isOutOfRoom())
        {
            throw new IOException("the disk is full: free enough space for the backup, delete the partial restore, " +
                "and restore again");
        }
    }
}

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
 * Writes the entries of a backup into a restored member's journal. It uses the {@link Acceptor}, which also replays the
 * journal at startup. The journal looks as if a peer had supplied everything: a snapshot for the slots before the
 * backup's first entry, and then each entry as a decided one.
 * <p>
 * <b>Why restored members never decide another value in an old slot.</b> Every record marks its slot as decided, so all
 * members begin with {@code decidedThrough = acceptedThrough = N}, the backup's last slot. No member has a chain (a run
 * of consecutive slots accepted at one ballot): {@code chainBallot} is none, and {@code chainFrom} is {@code N + 1}. So
 * the first candidate for leader has no old slot to propose again: its recovery ends at {@code N}, and it proposes from
 * {@code N + 1} on.
 * <p>
 * {@code promisedBallot} is the greatest ballot in the entries. Candidates choose a higher ballot, so each new entry
 * has a higher ballot than all old entries, as the protocol requires. What the old cluster promised or accepted after
 * the backup is irrelevant: each directory gets a new incarnation (random identity), so the old members are not part of
 * the new cluster.
 * <p>
 * This argument needs the same {@code N} on all members. Otherwise members with a shorter log could form a quorum and
 * fill slots that the others know to be decided. So at their first startup, the members compare hashes of their backups
 * and restore points, and do not participate if the hashes differ ({@link RestoreMark}).
 */
final class RestoredLog
{
    /** The bytes between two fsyncs. */
    private static final long FORCE_STEP = 8L << 20;

    private final Journal journal;
    private final Syncer syncer;
    private final NanoClock clock;
    private final Acceptor acceptor;
    private final AcceptorState state = new AcceptorState();
    private long forcedPosition;

    /** The journal must be empty. */
    RestoredLog(final Journal journal, final Syncer syncer, final NanoClock clock)
    {
        this.clock = clock;
        this.journal = journal;
        this.syncer = syncer;
        acceptor = new Acceptor(journal);
    }

    /** Makes the log begin after this slot. Only the snapshot covers the slots up to and including it. */
    void beginAfter(final long slot, final long ballot) throws IOException
    {
        while (acceptor.install(ballot, slot) == Journal.FULL)
        {
            ensureSpace();
        }
    }

    void append(final Entry entry) throws IOException
    {
        while (acceptor.takeDecided(entry) == Journal.FULL)
        {
            ensureSpace();
        }
        if (journal.isStateDue() && acceptor.describe(state))
        {
            // Record the acceptor's state as a running member does, so that the log can later be truncated here. If
            // there is no space now, the next entry retries.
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

    private void ensureSpace() throws IOException
    {
        syncer.doWork(clock.nanoTime());
        if (syncer.isOutOfSpace())
        {
            throw new IOException("the disk is full: free enough space for the backup, delete the partial restore, " +
                "and restore again");
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The schedule {@code HeldKeepsBallot} of {@code docs/internals/spec}, on real acceptors. */
final class DecidedEntryTest
{
    private static final long BALLOT_1 = Ballot.pack(1, 0);
    private static final long BALLOT_2 = Ballot.pack(2, 1);
    private static final long BALLOT_3 = Ballot.pack(3, 2);

    @Test
    void passesOnADecidedEntryAtNoLowerBallotThanItWasChosenAt()
    {
        // Ballot 1 left its value on one member; ballot 3 recovered it, and it was chosen there without that member.
        final MemoryJournal journal = new MemoryJournal();
        final Acceptor holder = new Acceptor(journal);
        holder.accept(1, 0, entry(BALLOT_1, BALLOT_1));
        holder.promise(BALLOT_3);
        holder.takeDecided(entry(BALLOT_3, BALLOT_1));

        // It passes it on to a member that an accept of ballot 2 has yet to reach: that must be below its promise now.
        final Entry passedOn = new Entry();
        assertTrue(journal.read(1, passedOn));
        final Acceptor taker = new Acceptor(new MemoryJournal());
        taker.promise(BALLOT_2);
        taker.takeDecided(passedOn);
        assertTrue(taker.promisedBallot() > BALLOT_2);
    }

    @Test
    void keepsWhatItHoldsAtAHigherBallot()
    {
        final MemoryJournal journal = new MemoryJournal();
        final Acceptor holder = new Acceptor(journal);
        holder.accept(1, 1, entry(BALLOT_3, BALLOT_1));
        holder.takeDecided(entry(BALLOT_2, BALLOT_1));

        assertEquals(1, journal.records().size());
        assertEquals(BALLOT_3, journal.at(1).ballot());
        assertEquals(BALLOT_3, holder.promisedBallot());
    }

    private static Entry entry(final long ballot, final long originBallot)
    {
        return new Entry()
            .slot(1)
            .ballot(ballot)
            .originBallot(originBallot)
            .kind(EntryKind.NO_OP)
            .firstSequence(1)
            .noBody();
    }
}

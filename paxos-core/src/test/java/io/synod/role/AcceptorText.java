// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;

/** All that an acceptor and its journal know, in words, to be compared. */
final class AcceptorText
{
    private AcceptorText()
    {
    }

    static String of(final Acceptor acceptor, final MemoryJournal journal)
    {
        final StringBuilder state = new StringBuilder();
        state.append("promised ").append(Ballot.toString(acceptor.promisedBallot()));
        state.append(", chain ").append(Ballot.toString(acceptor.chainBallot()));
        state.append(" [").append(acceptor.chainFrom()).append(", ").append(acceptor.acceptedThrough()).append(']');
        state.append(", staged ").append(Ballot.toString(acceptor.stagedBallot()));
        state.append(" through ").append(acceptor.stagedThrough());
        state.append(", hint ").append(acceptor.decidedHint());
        final Entry entry = new Entry();
        for (long slot = 1; slot <= journal.lastSlot(); slot++)
        {
            state.append("; ").append(slot).append(journal.read(slot, entry) ? name(entry) : " empty");
        }
        // What is kept aside counts only while the stage is open.
        for (long slot = 1; slot <= acceptor.stagedThrough(); slot++)
        {
            state.append(journal.readStaged(slot, entry) ? "; staged " + slot + name(entry) : "");
        }
        return state.toString();
    }

    private static String name(final Entry entry)
    {
        return " @" + Ballot.toString(entry.ballot()) + " by " + Ballot.toString(entry.originBallot()) + ' ' +
            entry.checksum();
    }
}

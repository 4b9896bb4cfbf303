// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Slot;
import io.synod.role.Acceptor;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What a peer's snapshot does to the acceptor ({@code docs/internals/protocol-truncation.md}). */
public final class InstalledSnapshotTest
{
    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(InstalledSnapshotTest.class);
    }

    @Test
    void theSlotsOfASnapshotAreNoVotesAtAnOlderBallot()
    {
        final Acceptor acceptor = new Acceptor(new MemoryJournal());
        acceptor.install(1L << 8, 5);

        assertEquals(Slot.NONE, acceptor.acknowledgedThrough());
    }
}

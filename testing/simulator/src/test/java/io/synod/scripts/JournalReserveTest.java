// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.memory.BlockStorage;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The reserve of a journal on a full disk ({@code docs/internals/journal.md}). */
public final class JournalReserveTest
{
    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(JournalReserveTest.class);
    }

    @Test
    void anyNumberOfPromisesLeavesSpaceForTheMarkOfASnapshot()
    {
        // The syncer does not run, so there is never a second segment.
        try (MappedJournal journal = MappedJournal.open(
            new BlockStorage(), JournalConfig.defaults(7, 1).withSegmentLength(1 << 14), new Incarnation(1, 2)))
        {
            long ballot = 1;
            while (journal.appendPromise(ballot) != MappedJournal.FULL)
            {
                ballot++;
            }
            assertNotEquals(MappedJournal.FULL, journal.appendSnapshot(ballot, 1));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.clock.UncheckedTime;
import io.synod.member.membership.ChecksummedText;
import io.synod.member.peers.NodeRecords;
import io.synod.protocol.ConfigException;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.Votes;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the file {@code node} knows of the journals; see {@code docs/internals/peer-gate.md}. */
public final class RecordedJournalTest
{
    private static final int LOG = 7;
    private static final long DIGEST = -10;

    @TempDir
    private Path directory;
    private int startId;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(RecordedJournalTest.class);
    }

    private NodeRecords start(final int life)
    {
        return new NodeRecords(directory, 10, life, new UncheckedTime(), ++startId, 0);
    }

    private static void saveIfDue(final NodeRecords records)
    {
        if (records.isSaveDue(1))
        {
            records.save(1);
        }
    }

    @Test
    void aMainJournalFromBeforeTheLastStartNeverOpensAgain()
    {
        start(1);
        start(2);

        final String message = assertThrows(ConfigException.class, () -> start(2)).getMessage();
        assertTrue(message.contains("has gone back") && message.contains("synod member replace"), message);
        assertThrows(ConfigException.class, () -> start(3));
    }

    @Test
    void aFileWithoutJournalsShowsAnEarlierLifeToo() throws IOException
    {
        ChecksummedText.store(directory, "node", new StringBuilder(
            "synod-node 1\nself a 1a9793c5d\nstarts 1a9793c5d\nlevel 5 4\ndoubt 0 0 0\nwitnesses 0\n"));

        assertThrows(ConfigException.class, () -> start(4));
    }

    @Test
    void aNamedJournalFromBeforeTheLastStartDoesNotOpenUntilItIsReplaced()
    {
        final NodeRecords first = start(1);
        first.onOpened(LOG, DIGEST, 2);
        saveIfDue(first);
        final NodeRecords second = start(2);

        assertTrue(assertThrows(HistoryFault.class, () -> second.onOpened(LOG, DIGEST, 2)).isOutdated());
        second.onOpened(LOG, DIGEST + 1, 1);
    }

    @Test
    void aDivergedReplicaStaysStoppedAndDoesNotCountAsOutdated()
    {
        final NodeRecords first = start(1);
        final RuntimeException fault = first.onOpened(LOG, DIGEST, 1).refuse(HistoryFault.diverged("why"));
        saveIfDue(first);

        assertTrue(fault.getMessage().contains("move logs/7"), fault.getMessage());
        assertFalse(assertThrows(HistoryFault.class, () -> start(2).onOpened(LOG, DIGEST, 2)).isOutdated());
    }

    @Test
    void theVotesSurviveAShutdown()
    {
        final Votes.Bound bound = new Votes.Bound(513, 257, 99);
        final NodeRecords first = start(1);
        assertFalse(first.isIncomplete());
        first.onOpened(LOG, DIGEST, 1).votes().of(2, -12).add(bound);
        assertTrue(first.isIncomplete());
        first.save(1);

        assertEquals(bound, start(2).onOpened(LOG, DIGEST, 2).votes().of(2, -12).copy());
    }

    @Test
    void aLogThatIsGoneIsForgotten() throws IOException
    {
        final NodeRecords records = start(1);
        records.onOpened(LOG, DIGEST, 1);
        records.forgetJournals(id -> true);
        records.save(1);

        assertEquals(1, Files.readAllLines(directory.resolve("node")).stream()
            .filter(line -> line.startsWith("journal 0 0 0 ")).count());
    }
}

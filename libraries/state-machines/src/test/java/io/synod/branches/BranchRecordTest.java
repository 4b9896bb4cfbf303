// SPDX-License-Identifier: Apache-2.0
package io.synod.branches;

import java.util.Arrays;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BranchRecordTest
{
    @Test
    void readsWhatItWroteAndNeverFailsOnOtherBytes()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 5000; i++)
        {
            final BranchRecord record = new BranchRecord("a-1.2.3", Verdict.values()[random.nextInt(3)],
                State.values()[random.nextInt(State.values().length)], "db", "1:ab:cd",
                random.nextBoolean() ? "" : "PostgreSQL 7/a@b", false, random.nextLong(),
                "line\n".repeat(random.nextInt(3)));
            final byte[] bytes = record.toBytes();
            assertEquals(record, BranchRecord.parse(record.id(), false, bytes));

            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt();
            final BranchRecord damaged =
                BranchRecord.parse(record.id(), false, Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
            assertTrue(damaged.verdict() == record.verdict() || damaged.verdict() == Verdict.UNKNOWN, "round " + i);
        }
    }

    /** Format 1 has these seven fields. */
    @Test
    void keepsTheReleasedFormat()
    {
        final BranchRecord record = new BranchRecord(
            "a-1.2.3", Verdict.COMMIT, State.PENDING, "db", "1:ab:cd", "PostgreSQL 7/bank", false, 5, "");
        assertEquals("1\nCOMMIT\nPENDING\ndb\n1:ab:cd@PostgreSQL 7/bank\n5\n", new String(record.toBytes(), UTF_8));
    }

    @Test
    void doesNotGuessAtALaterFormat()
    {
        final BranchRecord record =
            BranchRecord.parse("a-1.2.3", false, "2\nCOMMIT\nPENDING\ndb\nx\n1\n".getBytes(UTF_8));
        assertFalse(record.isReadable());
        assertEquals(Verdict.UNKNOWN, record.verdict());
        assertEquals("a-1", record.owner());
    }
}

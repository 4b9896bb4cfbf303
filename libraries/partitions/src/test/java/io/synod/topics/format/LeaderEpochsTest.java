// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.spi.PartitionMarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LeaderEpochsTest
{
    private static final Instant NOW = Instant.parse("2025-01-01T00:01:40Z");
    private static final LogOptions PARTITION = TopicLogs.firstOptions(LogOptions.defaults(), 2);

    @Test
    void anEpochEndsAtTheLowestLaterCut()
    {
        final LeaderEpochs epochs = LeaderEpochs.NONE.cutAt(50, NOW).cutAt(80, NOW).cutAt(70, NOW);

        assertEquals("100:50,102:70", epochs.encode());
        assertEquals(List.of(50L, 70L, 70L, Long.MAX_VALUE), Stream.of(0, 100, 101, 102).map(epochs::endOf).toList());
        assertEquals(List.of(0, 100, 102), Stream.of(49L, 50L, 70L).map(epochs::epochAt).toList());
        assertEquals(epochs, LeaderEpochs.of(
            new PartitionMarks("t/1", epochs.storeIn(new PartitionMarks("t/1", PARTITION)))));
    }

    @Test
    void forgettingOldEpochsNeverMovesAnEndUp()
    {
        LeaderEpochs epochs = LeaderEpochs.NONE;
        for (int cut = 1; cut <= 9; cut++)
        {
            epochs = epochs.cutAt(10L * cut, NOW);
        }
        assertEquals(10, epochs.endOf(0));
        for (int cut = 1; cut < 9; cut++)
        {
            assertTrue(epochs.endOf(99 + cut) <= 10L * (cut + 1));
        }
        assertEquals(90, epochs.endOf(107));
    }

    @Test
    void marksBelongToOnePartitionAndACutLowersThem()
    {
        final LogOptions deleted = new PartitionMarks("t/0", PARTITION).withDeletedThrough(7, 90);
        final PartitionMarks cut = new PartitionMarks("t/0", new PartitionMarks("t/0", deleted).withCut(40));

        assertEquals(0, new PartitionMarks("t/1", deleted).deletedThrough(7));
        assertEquals(0, new PartitionMarks("copy/0", deleted).deletedThrough(8));
        assertEquals(40, cut.deletedThrough(7));
        assertEquals(OptionalLong.of(40), new PartitionMarks("t/0", cut.withCut(60)).cut());
        assertEquals(LogOptions.defaults(), new PartitionMarks("plain/0", LogOptions.defaults()).withCut(1));
    }

    @Test
    void aCutIsGivenUpIfItsEpochDoesNotFit()
    {
        final PartitionMarks cut = new PartitionMarks("t/0", new PartitionMarks("t/0", PARTITION).withCut(40));

        assertEquals(PARTITION, cut.replaceCut("epochs", "1".repeat(4096)));
    }
}

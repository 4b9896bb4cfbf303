// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

import io.synod.fuzz.FuzzTarget;
import io.synod.messaging.codec.MalformedException;
import io.synod.topics.format.LargeRecord;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Fuzzes the files of a compacted partition and their descriptions, as a snapshot has them, with the checksums of the
 * blocks repaired. The partition must report damage, or else serve ascending pages before and after a cleaning.
 */
class CompactedFilesFuzzTest extends FuzzTarget
{
    @Override
    protected List<byte[]> seeds() throws IOException
    {
        final List<byte[]> seeds = new ArrayList<>();
        for (int seed = 0; seed < 8; seed++)
        {
            try (OfflinePartition partition = new OfflinePartition())
            {
                final List<byte[]> commands = OfflinePartition.commands(seed, 3 + 3 * seed);
                for (int index = 0; index < commands.size(); index++)
                {
                    partition.apply(index + 1L, commands.get(index));
                    if (seed % 2 == 0 && index == commands.size() / 2)
                    {
                        partition.compact();
                    }
                }
                seeds.add(partition.snapshot());
            }
        }
        return seeds;
    }

    /** Each pass over the files may allocate what a batch or a large record announces, up to its limit. */
    @Override
    protected long maxAllocatedBytes()
    {
        return 16L * LargeRecord.MAX_LENGTH;
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        try (OfflinePartition partition = new OfflinePartition())
        {
            return isRestored(partition, input) && isServed(partition);
        }
    }

    private static boolean isRestored(final OfflinePartition partition, final byte[] snapshot)
    {
        try
        {
            partition.restore(snapshot);
            return true;
        }
        catch (final IOException | MalformedException ex)
        {
            return false;
        }
    }

    private static boolean isServed(final OfflinePartition partition) throws IOException
    {
        partition.repairChecksums();
        try
        {
            partition.read();
            partition.compact();
            partition.read();
            return true;
        }
        catch (final DamagedSegmentException ex)
        {
            return false;
        }
        catch (final UncheckedIOException ex)
        {
            assertInstanceOf(DamagedSegmentException.class, ex.getCause());
            assertTrue(partition.machine.status().failure().isPresent());
            return false;
        }
    }
}

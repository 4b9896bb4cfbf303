// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.ConfigException;

/**
 * Sizes of windows, batches and tables. A replica allocates their memory at startup.
 *
 * @param windowSlots        the maximum number of undecided slots on the leader; a power of two from 1 to 65,536.
 * @param windowBytes        the maximum size of the commands in those slots; at least one batch.
 * @param maxBatchLength     the maximum length of a batch in bytes.
 * @param maxCommandLength   the maximum length of a command in bytes. It must fit in a batch with its header.
 * @param maxSessions        the maximum number of open sessions.
 * @param rememberedRequests how many recent requests per session are remembered to deduplicate retries; a power of two.
 * @param fetchSlots         the number of slots that a lagging member requests at a time.
 * @param decidedMarkSlots the journal records the last decided slot at least once per this many slots.
 */
public record Limits(
    int windowSlots,
    long windowBytes,
    int maxBatchLength,
    int maxCommandLength,
    int maxSessions,
    int rememberedRequests,
    int fetchSlots,
    int decidedMarkSlots)
{
    private static final int GREATEST_BATCH = 1 << 28;
    /** Frames and journal files are powers of two, so those that hold over 1 MiB also hold this, with its headers. */
    private static final int LONG_ATOMIC_LENGTH = 2000 << 10;

    public Limits
    {
        powerOfTwo("windowSlots", windowSlots, 1 << 16);
        inRange("maxBatchLength", maxBatchLength, BatchDescriptor.HEADER_LENGTH, GREATEST_BATCH);
        if (windowBytes < maxBatchLength)
        {
            throw new ConfigException("limits.windowBytes=" + windowBytes + " must be at least limits.maxBatchLength=" +
                maxBatchLength + ": raise the one or lower the other");
        }
        inRange("maxCommandLength", maxCommandLength, 0, GREATEST_BATCH);
        if (BatchDescriptor.alignedLength(maxCommandLength) > maxBatchLength)
        {
            throw new ConfigException("limits.maxCommandLength=" + maxCommandLength +
                " must fit with its header into limits.maxBatchLength=" + maxBatchLength +
                ": make that at least " + BatchDescriptor.alignedLength(maxCommandLength));
        }
        inRange("maxSessions", maxSessions, 1, 1 << 20);
        powerOfTwo("rememberedRequests", rememberedRequests, 1 << 16);
        inRange("fetchSlots", fetchSlots, 1, 1 << 16);
        inRange("decidedMarkSlots", decidedMarkSlots, 1, 1 << 30);
    }

    /** Returns the defaults: a window of 1,024 slots and 16 MiB, 2 MiB batches, 1 MiB commands and 1,024 sessions. */
    public static Limits defaults()
    {
        return new Limits(1024, 16L << 20, 2 << 20, 1 << 20, 1024, 64, 256, 1024);
    }

    /** The maximum length of a batch that has only one atomic append. It is at least {@link #maxBatchLength}. */
    @Internal
    public int maxAtomicLength()
    {
        return maxBatchLength <= 1 << 20 ?
            maxBatchLength : Math.max(maxBatchLength, (int)Math.min(windowBytes, LONG_ATOMIC_LENGTH));
    }

    private static void inRange(final String name, final long value, final long least, final long greatest)
    {
        if (value < least || value > greatest)
        {
            throw new ConfigException("limits." + name + "=" + value + " must be in [" + least + ", " + greatest + "]");
        }
    }

    private static void powerOfTwo(final String name, final int value, final int greatest)
    {
        inRange(name, value, 1, greatest);
        if (Integer.bitCount(value) != 1)
        {
            throw new ConfigException("limits." + name + "=" + value + " must be a power of two");
        }
    }
}

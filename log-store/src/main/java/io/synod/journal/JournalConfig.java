// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.agrona.BitUtil;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;

/**
 * The configuration of a journal.
 *
 * @param clusterId identifies the cluster; any number. Another cluster's directory is rejected.
 * @param memberId       the member's id. Another member's directory is rejected.
 * @param group the id of the log to which the records belong.
 * @param segmentLength  the size of each file in bytes, a power of two in {@code [2^12, 2^30]}. It is fixed when the
 *                       directory is first used.
 * @param durability     how durably a record is stored before it is acknowledged.
 * @param startPosition  the position of the first segment, a multiple of the segment length; 0 except in tests.
 * @param indexPageSlots the number of slots per page of the slot index, a power of two.
 */
@Internal
public record JournalConfig(
    long clusterId,
    int memberId,
    int group,
    int segmentLength,
    Durability durability,
    long startPosition,
    int indexPageSlots)
{
    /** Default length of a segment: 64 MiB. */
    public static final int DEFAULT_SEGMENT_LENGTH = 64 << 20;

    private static final int MIN_SEGMENT_LENGTH = 1 << 12;
    static final int MAX_SEGMENT_LENGTH = 1 << 30;
    static final int DEFAULT_INDEX_PAGE_SLOTS = 1 << 16;

    public JournalConfig
    {
        if (!BitUtil.isPowerOfTwo(segmentLength) || segmentLength < MIN_SEGMENT_LENGTH ||
            segmentLength > MAX_SEGMENT_LENGTH)
        {
            throw new ConfigException(
                "segmentLength=" + segmentLength + " must be a power of two in [4096, 1073741824]");
        }
        if (startPosition < 0 || startPosition % segmentLength != 0)
        {
            throw new ConfigException("journal.startPosition=" + startPosition +
                " must be a multiple of segmentLength=" + segmentLength + " and not negative");
        }
        if (!BitUtil.isPowerOfTwo(indexPageSlots) || indexPageSlots < 1)
        {
            throw new ConfigException("journal.indexPageSlots=" + indexPageSlots + " must be a power of two");
        }
    }

    /**
     * Returns the default configuration: 64 MiB segments and {@link Durability#FLUSHED}.
     *
     * @param clusterId the cluster's id.
     * @param memberId  the member's id.
     */
    public static JournalConfig defaults(final long clusterId, final int memberId)
    {
        return new JournalConfig(
            clusterId, memberId, 0, DEFAULT_SEGMENT_LENGTH, Durability.FLUSHED, 0, DEFAULT_INDEX_PAGE_SLOTS);
    }

    /**
     * Checks that the largest batch fits in a segment, together with the headers and the space reserved for Paxos
     * promises. Call this before opening the journal. It checks the configured segment length. An existing directory
     * keeps the length that it was created with, which may differ and is not checked here.
     *
     * @param maxBatchLength the member's maximum batch length in bytes.
     * @return this.
     * @throws ConfigException if such a batch does not fit.
     */
    public JournalConfig checkHolds(final int maxBatchLength)
    {
        final int limit = JournalTail.maxBodyLength(segmentLength);
        if (maxBatchLength > limit)
        {
            throw new ConfigException("limits.maxBatchLength=" + maxBatchLength + " must be <= " + limit +
                ", which is what a segment of segmentLength=" + segmentLength + " holds");
        }
        return this;
    }

    public JournalConfig withSegmentLength(final int newSegmentLength)
    {
        return new JournalConfig(
            clusterId, memberId, group, newSegmentLength, durability, startPosition, indexPageSlots);
    }

    public JournalConfig withDurability(final Durability newDurability)
    {
        return new JournalConfig(
            clusterId, memberId, group, segmentLength, newDurability, startPosition, indexPageSlots);
    }

    public JournalConfig withStartPosition(final long newStartPosition)
    {
        return new JournalConfig(
            clusterId, memberId, group, segmentLength, durability, newStartPosition, indexPageSlots);
    }

    public JournalConfig withIndexPageSlots(final int newIndexPageSlots)
    {
        return new JournalConfig(
            clusterId, memberId, group, segmentLength, durability, startPosition, newIndexPageSlots);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.Arrays;

/**
 * The common properties of the frames of one schema, and the layout of the messages that one reader takes. It refuses
 * all other messages. Not changed after it is built.
 */
public final class FrameFormat
{
    static final int UNKNOWN = -1;

    private static final int TEMPLATE_LIMIT = 64;

    final int schemaId;
    final int schemaVersion;
    final int headerLength;
    final boolean isBodyUnderChecksum;
    private final int[] blockLengths = new int[TEMPLATE_LIMIT];
    /** For each block that has grown: its length in each version before the last growth. */
    private final int[][] formerBlockLengths = new int[TEMPLATE_LIMIT][0];
    private final int[] groupEntryLengths = new int[TEMPLATE_LIMIT];
    private final int[] groupLimits = new int[TEMPLATE_LIMIT];
    private long templatesWithBody;

    private FrameFormat(
        final int schemaId, final int schemaVersion, final int headerLength, final boolean isBodyUnderChecksum)
    {
        this.schemaId = schemaId;
        this.schemaVersion = schemaVersion;
        this.headerLength = headerLength;
        this.isBodyUnderChecksum = isBodyUnderChecksum;
        Arrays.fill(blockLengths, UNKNOWN);
    }

    /** Creates a format of frames whose checksum covers every byte. */
    public static FrameFormat checkedWhole(final int schemaId, final int schemaVersion, final int headerLength)
    {
        return new FrameFormat(schemaId, schemaVersion, headerLength, true);
    }

    /** Creates a format of frames whose checksum does not cover the body, which has its own. */
    public static FrameFormat checkedWithoutBody(final int schemaId, final int schemaVersion, final int headerLength)
    {
        return new FrameFormat(schemaId, schemaVersion, headerLength, false);
    }

    /** Adds a message that has only a block. */
    public FrameFormat with(final int templateId, final int blockLength)
    {
        blockLengths[templateId] = blockLength;
        return this;
    }

    /** Adds a message with a body after its block. */
    public FrameFormat withBody(final int templateId, final int blockLength)
    {
        templatesWithBody |= 1L << templateId;
        return with(templateId, blockLength);
    }

    /** Adds a message with a group after its block: up to {@code maxCount} entries, of this length in this version. */
    public FrameFormat withGroup(
        final int templateId, final int blockLength, final int entryLength, final int maxCount)
    {
        groupEntryLengths[templateId] = entryLength;
        groupLimits[templateId] = maxCount;
        return with(templateId, blockLength);
    }

    /**
     * Tells how long the block of a message that was added before was until it grew in a version. Blocks for which this
     * is not called have not grown. If a block has grown several times, call this for the earliest version first.
     */
    public FrameFormat grownAt(final int templateId, final int version, final int blockLength)
    {
        final int known = formerBlockLengths[templateId].length;
        formerBlockLengths[templateId] = Arrays.copyOf(formerBlockLengths[templateId], version);
        Arrays.fill(formerBlockLengths[templateId], known, version, blockLength);
        return this;
    }

    /**
     * Length of the message's block in a version, or in the newest one known here; {@link #UNKNOWN} if the message is
     * not taken. The methods below are for known ones.
     */
    int blockLength(final int templateId, final int version)
    {
        if (templateId >= TEMPLATE_LIMIT)
        {
            return UNKNOWN;
        }
        final int[] former = formerBlockLengths[templateId];
        return version < former.length ? former[version] : blockLengths[templateId];
    }

    boolean hasBody(final int templateId)
    {
        return (templatesWithBody & 1L << templateId) != 0;
    }

    boolean hasGroup(final int templateId)
    {
        return groupEntryLengths[templateId] != 0;
    }

    int groupEntryLength(final int templateId)
    {
        return groupEntryLengths[templateId];
    }

    int groupLimit(final int templateId)
    {
        return groupLimits[templateId];
    }
}

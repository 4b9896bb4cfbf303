// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.Arrays;

/**
 * Describes a schema's frame header, and the layouts of the messages that one reader accepts. The reader rejects all
 * other messages. As in SBE, a message has a block of fixed-length fields, and optionally a group (a list of
 * fixed-length entries) or a body (variable-length bytes). Not modified after it is built.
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
    /** The block lengths of older versions, by template id and version. Empty for a block that has never grown. */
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

    /** Creates a format of frames whose checksum excludes the body, which has a separate checksum. */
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

    /**
     * Adds a message with a group after its block. The group has up to {@code maxCount} entries, each {@code
     * entryLength} bytes long in the current version.
     */
    public FrameFormat withGroup(
        final int templateId, final int blockLength, final int entryLength, final int maxCount)
    {
        groupEntryLengths[templateId] = entryLength;
        groupLimits[templateId] = maxCount;
        return with(templateId, blockLength);
    }

    /**
     * Declares that a message's block had this length before {@code version}. Call this after adding the message, and
     * only for blocks that have grown. If a block has grown several times, start with the earliest version.
     */
    public FrameFormat grownAt(final int templateId, final int version, final int blockLength)
    {
        final int known = formerBlockLengths[templateId].length;
        formerBlockLengths[templateId] = Arrays.copyOf(formerBlockLengths[templateId], version);
        Arrays.fill(formerBlockLengths[templateId], known, version, blockLength);
        return this;
    }

    /**
     * Returns the length of a message's block in a version, or {@link #UNKNOWN} if this format lacks the message. For a
     * version newer than this release, it returns the newest known length. The methods below require a known message.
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

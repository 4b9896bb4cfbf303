// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.GroupSizeDecoder;

/**
 * Locates the parts of a frame, as offsets from its first byte, and reads nothing before it has checked the bounds. A
 * member frame's header is 48 bytes long, and a client frame's 40.
 *
 * <pre>
 *    0         headerLength  headerLength + blockLength
 *   +---------+-------------+-----------------------+- - - - - - - - - - - -+
 *   | header  | block       | group, or length, body| fields that newer     |
 *   |         |             | (some messages)       | versions append       |
 *   +---------+-------------+-----------------------+- - - - - - - - - - - -+
 * </pre>
 */
public final class FrameLayout
{
    private static final int BODY_HEADER_LENGTH = AcceptDecoder.bodyHeaderLength();

    private final FrameFormat format;
    private final GroupSizeDecoder groupSize = new GroupSizeDecoder();
    private int expectedBlockLength;
    private int templateId;
    private int version;
    private int blockLength;
    private int bodyFrom;
    private int bodyLimit;

    FrameLayout(final FrameFormat format)
    {
        this.format = format;
    }

    public int templateId()
    {
        return templateId;
    }

    public int version()
    {
        return version;
    }

    public int blockLength()
    {
        return blockLength;
    }

    /** Offset of the first byte of the body; the frame's length if the message has none. */
    public int bodyFrom()
    {
        return bodyFrom;
    }

    /** End of the body, exclusive; the frame's length if the message has none. */
    int bodyLimit()
    {
        return bodyLimit;
    }

    public int bodyLength()
    {
        return bodyLimit - bodyFrom;
    }

    /** Whether the frame comes from a newer version, which may have appended unknown fields. */
    public boolean isNewer()
    {
        return version > format.schemaVersion;
    }

    /**
     * Locates the body from the lengths in the header, so that the checksum can be computed. It checks only that the
     * message is known and that its body, if any, lies within the frame.
     */
    FrameError locate(final FrameHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
    {
        templateId = header.templateId();
        version = header.version();
        blockLength = header.blockLength();
        expectedBlockLength = format.blockLength(templateId, version);
        if (expectedBlockLength == FrameFormat.UNKNOWN)
        {
            return FrameError.UNKNOWN_TEMPLATE;
        }
        bodyFrom = length;
        bodyLimit = length;
        return format.hasBody(templateId) ? locateBody(buffer, offset, length) : FrameError.NONE;
    }

    private FrameError locateBody(final DirectBuffer buffer, final int offset, final int length)
    {
        final int from = format.headerLength + blockLength + BODY_HEADER_LENGTH;
        if (from > length)
        {
            return FrameError.BODY_LENGTH;
        }
        final int bodyLength = buffer.getInt(offset + from - BODY_HEADER_LENGTH, AcceptDecoder.BYTE_ORDER);
        if (bodyLength < 0 || bodyLength > length - from)
        {
            return FrameError.BODY_LENGTH;
        }
        bodyFrom = from;
        bodyLimit = from + bodyLength;
        return FrameError.NONE;
    }

    /**
     * Checks the frame's layout against its version. Call this after the checksum has been verified. After
     * {@link FrameError#NONE}, the message can be read without further bounds checks.
     */
    public FrameError check(final DirectBuffer buffer, final int offset, final int length)
    {
        final int blockLimit = format.headerLength + blockLength;
        if (!fits(blockLength, expectedBlockLength) || blockLimit > length)
        {
            return FrameError.BLOCK_LENGTH;
        }
        if (format.hasGroup(templateId))
        {
            return checkGroup(buffer, offset, blockLimit, length);
        }
        return checkEnd(format.hasBody(templateId) ? bodyLimit : blockLimit, length);
    }

    private FrameError checkGroup(final DirectBuffer buffer, final int offset, final int blockLimit, final int length)
    {
        final int from = blockLimit + GroupSizeDecoder.ENCODED_LENGTH;
        if (from > length)
        {
            return FrameError.GROUP_COUNT;
        }
        groupSize.wrap(buffer, offset + blockLimit);
        if (!fits(groupSize.blockLength(), format.groupEntryLength(templateId)))
        {
            return FrameError.BLOCK_LENGTH;
        }
        final int count = groupSize.numInGroup();
        if (count > format.groupLimit(templateId) || count * groupSize.blockLength() > length - from)
        {
            return FrameError.GROUP_COUNT;
        }
        return checkEnd(from + count * groupSize.blockLength(), length);
    }

    private FrameError checkEnd(final int end, final int length)
    {
        return end == length || isNewer() ? FrameError.NONE : FrameError.TRAILING_BYTES;
    }

    private boolean fits(final int actual, final int expected)
    {
        return isNewer() ? actual >= expected : actual == expected;
    }
}

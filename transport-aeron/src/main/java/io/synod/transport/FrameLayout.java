// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.GroupSizeDecoder;

/**
 * Locates the parts of a received frame, and reads nothing before it has checked the bounds. The block is the message's
 * fixed-length fields, and a group is a list of fixed-length entries (both as in SBE). A member frame's header is 48
 * bytes long, and a client frame's 40.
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
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private int expectedBlockLength;
    private int templateId;
    private int version;
    private int blockLength;

    /** The bounds of the body, relative to the frame's first byte; both are the frame's length if it has no body. */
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

    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** Offset of the message's block in {@link #buffer}. */
    public int blockOffset()
    {
        return offset + format.headerLength;
    }

    public int blockLength()
    {
        return blockLength;
    }

    /** Offset of the body in {@link #buffer}. */
    public int bodyOffset()
    {
        return offset + bodyFrom;
    }

    /** Copies the body into an ASCII string. */
    public String bodyText()
    {
        return buffer.getStringWithoutLengthAscii(bodyOffset(), bodyLength());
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
        this.buffer = buffer;
        this.offset = offset;
        this.length = length;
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
        return format.hasBody(templateId) ? locateBody() : FrameError.NONE;
    }

    private FrameError locateBody()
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
    public FrameError check()
    {
        final int blockLimit = format.headerLength + blockLength;
        if (!fits(blockLength, expectedBlockLength) || blockLimit > length)
        {
            return FrameError.BLOCK_LENGTH;
        }
        if (format.hasGroup(templateId))
        {
            return checkGroup(blockLimit);
        }
        return checkEnd(format.hasBody(templateId) ? bodyLimit : blockLimit);
    }

    private FrameError checkGroup(final int blockLimit)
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
        return checkEnd(from + count * groupSize.blockLength());
    }

    private FrameError checkEnd(final int end)
    {
        return end == length || isNewer() ? FrameError.NONE : FrameError.TRAILING_BYTES;
    }

    private boolean fits(final int actual, final int expected)
    {
        return isNewer() ? actual >= expected : actual == expected;
    }
}

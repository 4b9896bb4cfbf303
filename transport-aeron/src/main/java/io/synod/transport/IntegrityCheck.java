// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.FrameHeaderDecoder;

/**
 * Checks a frame's integrity, but not its addresses. It works for any schema whose header begins with these fields:
 *
 * <pre>
 *    0       2       4       6       8               12              16
 *   +-------+-------+-------+-------+---------------+---------------+- - - -
 *   | block | templ-| schema|version| frameLength   | frameChecksum | addresses
 *   | Length| ateId | Id    |       |               |               |
 *   +-------+-------+-------+-------+---------------+---------------+- - - -
 * </pre>
 */
public final class IntegrityCheck
{
    private final FrameFormat format;
    private final FrameHeaderDecoder header = new FrameHeaderDecoder();
    private final FrameLayout layout;
    private final FrameChecksum checksum = new FrameChecksum();

    public IntegrityCheck(final FrameFormat format)
    {
        this.format = format;
        layout = new FrameLayout(format);
    }

    /**
     * The layout of the frame checked last. The object is reused. {@link FrameLayout#check} must be called before the
     * message is read.
     */
    public FrameLayout layout()
    {
        return layout;
    }

    /** Runs the integrity checks in the order of {@link FrameError}. If they pass, the addresses can be read. */
    public FrameError check(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < format.headerLength || offset < 0 || length > buffer.capacity() - offset)
        {
            return FrameError.SHORT_FRAME;
        }
        header.wrap(buffer, offset);
        if (header.frameLength() != length)
        {
            return FrameError.FRAME_LENGTH;
        }
        if (header.schemaId() != format.schemaId)
        {
            return FrameError.FOREIGN_SCHEMA;
        }
        final FrameError located = layout.locate(header, buffer, offset, length);
        if (located != FrameError.NONE)
        {
            return located;
        }
        final int leftOutFrom = format.isBodyUnderChecksum ? length : layout.bodyOffset() - offset;
        final int leftOutLimit = format.isBodyUnderChecksum ? length : leftOutFrom + layout.bodyLength();
        final int expected = checksum.compute(buffer, offset, leftOutFrom, leftOutLimit, length);
        return (int)header.frameChecksum() == expected ? FrameError.NONE : FrameError.FRAME_CHECKSUM;
    }
}

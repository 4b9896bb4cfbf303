// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** One part of a state machine's result that is too large for a single frame. Mutable and reusable. */
@Internal
public final class AnswerPart
{
    /** The request id that marks a result as a query's, rather than a command's. */
    public static final long QUERY = 0;

    private long source;
    private long requestId;
    private long result;
    private int totalLength;
    private int partOffset;
    private DirectBuffer buffer;
    private int offset;
    private int length;

    /**
     * Sets the request that this result answers.
     *
     * @param newSource    the command's session, or the query's nonce.
     * @param newRequestId the command's request id; {@link #QUERY} for a query.
     * @param newResult    the command's sequence, or for a query the sequence of the last applied command.
     */
    public AnswerPart answers(final long newSource, final long newRequestId, final long newResult)
    {
        source = newSource;
        requestId = newRequestId;
        result = newResult;
        return this;
    }

    /** Sets the part's offset in the result, and the length of the whole result. */
    public AnswerPart at(final int newPartOffset, final int newTotalLength)
    {
        partOffset = newPartOffset;
        totalLength = newTotalLength;
        return this;
    }

    public AnswerPart bytes(final DirectBuffer newBuffer, final int newOffset, final int newLength)
    {
        buffer = newBuffer;
        offset = newOffset;
        length = newLength;
        return this;
    }

    public long source()
    {
        return source;
    }

    public long requestId()
    {
        return requestId;
    }

    public long result()
    {
        return result;
    }

    public int totalLength()
    {
        return totalLength;
    }

    public int partOffset()
    {
        return partOffset;
    }

    public DirectBuffer buffer()
    {
        return buffer;
    }

    public int offset()
    {
        return offset;
    }

    public int length()
    {
        return length;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** A part of a long answer of a state machine, to a command or to a query. Mutable and reusable. */
@Internal
public final class AnswerPart
{
    /** In place of a request id: the answer is one to a query. */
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
     * Sets what is answered.
     *
     * @param newSource    session of the command, or nonce of the query.
     * @param newRequestId of the command; {@link #QUERY} for a query.
     * @param newResult    sequence of the command, or of the last command that the state had.
     */
    public AnswerPart answers(final long newSource, final long newRequestId, final long newResult)
    {
        source = newSource;
        requestId = newRequestId;
        result = newResult;
        return this;
    }

    /** Sets where the part stands in the answer, from 0, and the length of the whole answer. */
    public AnswerPart at(final int newPartOffset, final int newTotalLength)
    {
        partOffset = newPartOffset;
        totalLength = newTotalLength;
        return this;
    }

    /** Sets the bytes of the part. */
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

/**
 * Sends frames to members. A frame is passed as two buffers: the head (everything but the body), and the body. This way
 * the body is copied only once, from the journal into the stream. A frame may be longer than a datagram. Aeron's {@code
 * offer} takes the same two buffers.
 */
public interface FrameSink
{
    /**
     * Sends the whole frame and returns true, or sends nothing and returns false. Both buffers are copied before the
     * call returns. The head begins at offset 0. If the body is empty, its buffer is ignored.
     */
    boolean offer(int to, DirectBuffer head, int headLength, DirectBuffer body, int bodyOffset, int bodyLength);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Sends frames from a member to one client, or from a client to one member. */
@Internal
public interface LinkSink
{
    /**
     * Sends a complete frame, or nothing. Both buffers are copied before the call returns. The head (everything before
     * the body) begins at offset 0. If the body is empty, its buffer is ignored. Returns false under back pressure, or
     * if there is no receiver.
     */
    boolean offer(DirectBuffer head, int headLength, DirectBuffer body, int bodyOffset, int bodyLength);

    /** Whether no frame is known to be in flight: all have arrived or are lost, or the sink does not track delivery. */
    default boolean isDelivered()
    {
        return true;
    }
}

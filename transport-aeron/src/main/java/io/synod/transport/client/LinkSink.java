// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Sends frames from a member to one client, or from a client to one member. */
@Internal
public interface LinkSink
{
    /**
     * Sends a complete frame, or nothing. Both buffers are copied before the call returns. The head begins at offset 0.
     * The body may be empty, and its buffer is then any buffer. Returns false if there is no room now, or no receiver.
     */
    boolean offer(DirectBuffer head, int headLength, DirectBuffer body, int bodyOffset, int bodyLength);

    /** Whether no frame is known to be on its way: each has arrived or is lost for good, or the sink cannot tell. */
    default boolean isDelivered()
    {
        return true;
    }
}

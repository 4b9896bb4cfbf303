// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Receives reassembled frames, and can apply back pressure. */
@FunctionalInterface
@Internal
public interface ControlledFrameHandler
{
    /**
     * Handles a frame, which may be empty. If the handler has no capacity, it does nothing and returns false. A later
     * poll then passes the same frame again. That blocks later frames of the same sender, but not of other senders.
     */
    boolean onFrame(DirectBuffer buffer, int offset, int length);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Takes complete frames, if it has room for them. */
@FunctionalInterface
@Internal
public interface FrameTaker
{
    /**
     * Takes a frame, which may be empty. Returns false if there is no room now: nothing was done, and a later poll
     * passes the same frame again. Later frames of the same sender wait for it; those of other senders do not.
     */
    boolean onFrame(DirectBuffer buffer, int offset, int length);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Receives reassembled frames. */
@FunctionalInterface
@Internal
public interface FrameHandler
{
    /** Handles a frame, which may be empty. */
    void onFrame(DirectBuffer buffer, int offset, int length);
}

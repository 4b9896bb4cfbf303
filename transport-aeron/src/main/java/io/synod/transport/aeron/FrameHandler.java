// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/** Takes complete frames. */
@FunctionalInterface
@Internal
public interface FrameHandler
{
    /** Takes a frame, which may be empty. */
    void onFrame(DirectBuffer buffer, int offset, int length);
}

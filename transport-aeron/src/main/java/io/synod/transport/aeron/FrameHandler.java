// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.DirectBuffer;

/** Takes complete frames. */
@FunctionalInterface
public interface FrameHandler
{
    /** Takes a frame, which may be empty. */
    void onFrame(DirectBuffer buffer, int offset, int length);
}

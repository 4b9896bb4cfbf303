// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import io.synod.transport.aeron.ControlledFrameHandler;

/** A stream on which members send commands, or a backup. Only the loop calls these methods, and none may block. */
public interface CommandChannel
{
    int streamId();

    /** Whether the stream can receive. Throws if it cannot be opened. */
    boolean isOpen();

    /** Passes frames to a handler until it declines one, and returns the number of fragments read. */
    int poll(ControlledFrameHandler handler, int fragmentLimit);

    /**
     * Sets an action that {@link MemberChannels#work} runs when this stream may have new frames. Returns false if it
     * would not run, so that the loop must poll the stream in every step.
     */
    default boolean notifyArrivals(final Runnable action)
    {
        return false;
    }

    /** See {@link io.synod.client.MemberLinks#datagrams}. */
    long datagrams(int memberId);

    /** See {@link io.synod.client.MemberLinks#commandBytes}. */
    long commandBytes(int memberId);

    void close();
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;

/** A stream on which members send commands, or a backup. Only a client's loop uses it, and no method may block. */
@Internal
public interface CommandChannel extends AutoCloseable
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

    /** A running count of the datagrams from a member. They may be parts of a message. */
    long datagrams(int memberId);

    /** A running count of the bytes of commands among these datagrams. */
    long commandBytes(int memberId);

    @Override
    void close();
}

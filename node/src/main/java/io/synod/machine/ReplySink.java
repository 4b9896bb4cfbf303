// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import org.agrona.DirectBuffer;

/** Takes the replies of a state machine. */
public interface ReplySink
{
    /** In place of a sequence: the replies up to this request are no longer kept. */
    long LOST = 0;

    /**
     * Passes on a reply that has had to wait. Called before each command: without room none is applied. Returns false
     * if the last reply still waits.
     */
    boolean makeRoom();

    /** Takes a reply, which may be empty, and copies it before returning. Called only if there was room. */
    void onResult(long sessionId, long requestId, long sequence, DirectBuffer buffer, int offset, int length);

    /**
     * As {@link #onResult}, for a reply that this member or another one may have given before: the client has asked for
     * it. The sequence may be {@link #LOST}.
     */
    default void onResultAgain(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        onResult(sessionId, requestId, sequence, buffer, offset, length);
    }
}

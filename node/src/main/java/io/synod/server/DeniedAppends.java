// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;

/** An inbox that tells a client when {@link RightsCheck} has refused its commands. */
interface DeniedAppends
{
    /**
     * Takes a request that the client's credentials do not allow. Returns false if it must be delivered again.
     *
     * @param count      the number of its commands.
     * @param substitute what the state machine has put in its place, in the same form; null if there is nothing.
     */
    boolean onAppendDenied(
        long connectionId, long sessionId, long requestId, int count, boolean isTagged, DirectBuffer substitute);
}

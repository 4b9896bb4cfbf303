// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.DirectBuffer;

import io.synod.protocol.AppendRequest;

/** An inbox that tells a client when {@link RightsCheck} has refused its commands. */
interface DeniedAppends
{
    /**
     * Takes a request that the client's credentials do not allow. Returns false if it must be delivered again.
     *
     * @param substitute what the state machine has put in its place, as a list; null if there is nothing.
     */
    boolean onAppendDenied(long connectionId, AppendRequest request, DirectBuffer substitute);
}

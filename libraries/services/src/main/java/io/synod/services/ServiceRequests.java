// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.time.Duration;

import io.synod.Caller;
import io.synod.services.client.HeldPresence;
import io.synod.services.contract.Envelope;
import io.synod.services.contract.IdempotencyKey;

/** Builds requests for a simulation, beyond the plain calls of {@link Service#encode}. */
public final class ServiceRequests
{
    /** All presences of one name have the same holder. */
    private static final long HOLDER = 0;

    private ServiceRequests()
    {
    }

    /**
     * Returns a call as a member passes it on from a client with credentials. A real cluster accepts the result only
     * from a client that has the cluster's key file, or if it has no credentials.
     *
     * @param call from {@link Service#encode} or {@link #withIdempotencyKey}.
     */
    public static byte[] from(final Caller caller, final byte[] call)
    {
        return Envelope.wrap(Envelope.headOf(caller), call);
    }

    /**
     * Returns a command with a key, as in {@link ServiceClient#withIdempotencyKey}.
     *
     * @param call from {@link Service#encode}.
     */
    public static byte[] withIdempotencyKey(final String key, final Duration retention, final byte[] call)
    {
        return Envelope.wrap(Envelope.headOf(IdempotencyKey.of(key, retention)), call);
    }

    /** Returns the command that starts or renews a presence, as in {@link ServiceClient#holdPresence}. */
    public static byte[] holdPresence(final String name, final Duration expiresAfter)
    {
        return HeldPresence.encodeHold(name, HOLDER, expiresAfter).request();
    }

    /** Returns the command that ends a presence from {@link #holdPresence}. */
    public static byte[] releasePresence(final String name)
    {
        return HeldPresence.encodeRelease(name, HOLDER).request();
    }
}

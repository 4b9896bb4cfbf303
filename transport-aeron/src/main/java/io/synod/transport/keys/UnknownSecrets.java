// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Remembers which hosts have recently claimed to be a member with a secret that this process does not have. Anyone can
 * forge such a claim, so it serves only to explain why a peer is silent. Thread-safe.
 */
public final class UnknownSecrets
{
    private static final int MAX_HOSTS = 256;

    private record Claim(int secretId, long timeNs)
    {
    }

    private final Map<InetAddress, Claim> claims = new LinkedHashMap<>()
    {
        @Override
        protected boolean removeEldestEntry(final Map.Entry<InetAddress, Claim> eldest)
        {
            return size() > MAX_HOSTS;
        }
    };

    /** Records the sender of a rejected datagram, if it claims to be a member and uses an unknown secret. */
    synchronized void onRejected(final Keys keys, final ByteBuffer datagram, final InetAddress from, final long nowNs)
    {
        final OptionalInt secretId = SealedDatagram.secretIdOfMember(datagram);
        if (secretId.isPresent() && !keys.secrets.containsKey(secretId.getAsInt()))
        {
            claims.put(from, new Claim(secretId.getAsInt(), nowNs));
        }
    }

    /** The id of the unknown secret that a host used last, if it did so after the given time. */
    public synchronized OptionalInt usedBy(final InetAddress host, final long sinceNs)
    {
        final Claim claim = claims.get(host);
        return claim == null || claim.timeNs() - sinceNs < 0 ? OptionalInt.empty() : OptionalInt.of(claim.secretId());
    }
}

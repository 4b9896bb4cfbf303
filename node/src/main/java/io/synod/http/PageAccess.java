// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Collection;

import com.sun.net.httpserver.Headers;

import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;

/** Decides who may see the cluster's status, and who may see names of logs, locks, leases and subscriptions. */
final class PageAccess
{
    private static final String BEARER = "Bearer ";

    /** Whether a request may see names, and if not, why. The page explains each case. */
    enum Names
    {
        SHOWN, NEEDS_TOKEN, BAD_TOKEN, LOCAL_ONLY
    }

    private final KnownHosts hosts;

    /** {@code hosts} are the host names that the operator has configured; {@code *} allows all. */
    PageAccess(final Collection<String> hosts)
    {
        this.hosts = new KnownHosts(hosts);
    }

    /** Whether the page may be served for this Host header. */
    boolean allowsHost(final String host)
    {
        return hosts.allows(host);
    }

    /**
     * Decides whether a request may see names. With credentials, the whole status needs a {@link PageToken}. Without
     * them ({@code keys} is null), names are shown only to the member's own machine, whose users can read the whole
     * log anyway. A request forwarded by a proxy on that machine does not count as local.
     */
    static Names names(final Headers request, final InetAddress from, final Keys keys)
    {
        if (keys == null)
        {
            final boolean isProxied = request.containsKey("Forwarded") || request.containsKey("X-Forwarded-For");
            return from.isLoopbackAddress() && !isProxied ? Names.SHOWN : Names.LOCAL_ONLY;
        }
        final String authorization = request.getFirst("Authorization");
        if (authorization == null || !authorization.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        {
            return Names.NEEDS_TOKEN;
        }
        return PageToken.isValid(authorization.substring(BEARER.length()).strip(), keys, Instant.now()) ?
            Names.SHOWN : Names.BAD_TOKEN;
    }
}

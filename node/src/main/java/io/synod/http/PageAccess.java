// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.sun.net.httpserver.Headers;

import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;

/** Decides who may see the cluster's status, and who may see names of logs, locks, leases and subscriptions. */
final class PageAccess
{
    private static final String BEARER = "Bearer ";
    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-f:.]+]|[a-z0-9._-]+?)\\.?(:[0-9]*)?");
    /** IP addresses, and names that cannot be registered in the public DNS. */
    private static final Pattern SAFE_HOST = Pattern.compile("\\[.*|[0-9.]+|[^.]+|.*\\.localhost");

    /** Whether a request may see names, and if not, why. The page explains each case. */
    enum Names
    {
        SHOWN, NEEDS_TOKEN, BAD_TOKEN, LOCAL_ONLY
    }

    private final Set<String> hosts;

    /** {@code hosts} are the host names that the operator has configured; {@code *} allows all. */
    PageAccess(final Collection<String> hosts)
    {
        this.hosts = hosts.stream().map(PageAccess::nameIn).collect(Collectors.toSet());
    }

    private static String nameIn(final String hostAndPort)
    {
        final Matcher host = HOST.matcher(hostAndPort.toLowerCase(Locale.ROOT));
        return host.matches() ? host.group(1) : hostAndPort;
    }

    /**
     * Whether the page may be served for this Host header. The check prevents DNS rebinding, in which a web site points
     * its own name at a member to read the responses. The browser then still sends the site's name as the Host. A
     * request without a Host does not come from a browser.
     */
    boolean allowsHost(final String host)
    {
        return host == null || hosts.contains("*") || hosts.contains(nameIn(host)) ||
            (HOST.matcher(host.toLowerCase(Locale.ROOT)).matches() && SAFE_HOST.matcher(nameIn(host)).matches());
    }

    /**
     * Decides whether a request may see names. With a key file, names need a {@link PageToken}. Without one ({@code
     * keys} is null), they are shown only to the member's own machine, whose users can read the whole log anyway. A
     * request forwarded by a proxy on that machine does not count as local.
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

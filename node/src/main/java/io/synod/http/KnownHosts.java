// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks the Host header of HTTP requests. That prevents DNS rebinding, in which a web site points its own name at a
 * server to read the responses. The browser then still sends the site's name as the Host.
 */
public final class KnownHosts
{
    private static final Pattern HOST = Pattern.compile("(\\[[0-9a-f:.]+]|[a-z0-9._-]+?)\\.?(:[0-9]*)?");
    /** IP addresses, and names that cannot be registered in the public DNS. */
    private static final Pattern SAFE_HOST = Pattern.compile("\\[.*|[0-9.]+|[^.]+|.*\\.localhost");

    private final Set<String> hosts;

    /** {@code hosts} are the host names that the operator has configured; {@code *} allows all. */
    public KnownHosts(final Collection<String> hosts)
    {
        this.hosts = hosts.stream().map(KnownHosts::nameIn).collect(Collectors.toSet());
    }

    private static String nameIn(final String hostAndPort)
    {
        final Matcher host = HOST.matcher(hostAndPort.toLowerCase(Locale.ROOT));
        return host.matches() ? host.group(1) : hostAndPort;
    }

    /** Whether to serve a request with this header. A request without one (null) does not come from a browser. */
    public boolean allows(final String host)
    {
        return host == null || hosts.contains("*") || hosts.contains(nameIn(host)) ||
            (HOST.matcher(host.toLowerCase(Locale.ROOT)).matches() && SAFE_HOST.matcher(nameIn(host)).matches());
    }
}

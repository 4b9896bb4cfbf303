// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/**
 * Parses an untrusted {@code host:port} from a configuration or a client. Validation ensures that it can be embedded in
 * an Aeron channel without changing the channel's other parts.
 *
 * @param host    a name, an IPv4 address, or an IPv6 address without brackets; empty if there is a problem.
 * @param port    from 1 to 65535; 0 if there is a problem.
 * @param problem an error message that includes the expected form; null if the endpoint is valid.
 */
record Endpoint(String host, int port, String problem)
{
    static final int MAX_PORT = 65535;
    private static final int MAX_HOST_LENGTH = 253;

    static Endpoint parse(final String text)
    {
        final int colon = text.lastIndexOf(':');
        if (colon < 0)
        {
            return invalid("has no port, must be host:port");
        }
        final String hostPart = text.substring(0, colon);
        final String hostProblem = hostPart.startsWith("[") ? problemOfBracketed(hostPart) : problemOfName(hostPart);
        if (hostProblem != null)
        {
            return invalid(hostProblem);
        }
        final int port = portOf(text.substring(colon + 1));
        if (port == 0)
        {
            return invalid("has port '" + text.substring(colon + 1) + "', must be a number in [1, " + MAX_PORT + "]");
        }
        final boolean isBracketed = hostPart.startsWith("[");
        return new Endpoint(isBracketed ? hostPart.substring(1, hostPart.length() - 1) : hostPart, port, null);
    }

    static String text(final String host, final int port)
    {
        return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
    }

    /** Checks a host, where an IPv6 address has no brackets. Returns what is wrong, or null. */
    static String problemOfHost(final String host)
    {
        final String problem = host.indexOf(':') < 0 ? problemOfName(host) : problemOfBracketed("[" + host + "]");
        final InetAddress address = problem == null ? literal(host) : null;
        return address == null || !address.isMulticastAddress() ? problem :
            "has host '" + host + "', a multicast address, must be a unicast address";
    }

    /** Whether a valid host is an address, not a name that must be looked up. */
    static boolean isAddress(final String host)
    {
        return host.indexOf(':') >= 0 || isDotted(host);
    }

    /** Whether a host is certainly this machine, so that long datagrams can be used. */
    static boolean isLoopback(final String host)
    {
        final InetAddress address = literal(host);
        return address == null ? "localhost".equalsIgnoreCase(host) : address.isLoopbackAddress();
    }

    /** Whether a host is a multicast or wildcard address, at which no client can be reached. */
    static boolean isWildcardOrMulticast(final String host)
    {
        final InetAddress address = literal(host);
        if (address instanceof Inet4Address)
        {
            final int first = address.getAddress()[0] & 0xFF;
            return first == 0 || first >= 224;
        }
        return address != null && (address.isMulticastAddress() || address.isAnyLocalAddress());
    }

    /** Parses an address in any notation, such as IPv4 in IPv6. Returns null for a name, without looking it up. */
    static InetAddress literal(final String host)
    {
        final int zone = host.indexOf('%');
        try
        {
            return host.indexOf(':') >= 0 || isIpv4(host) ?
                InetAddress.getByName(zone < 0 ? host : host.substring(0, zone)) : null;
        }
        catch (final UnknownHostException ex)
        {
            return null;
        }
    }

    private static boolean isDotted(final String host)
    {
        return host.matches("\\d{1,3}(\\.\\d{1,3}){3}");
    }

    private static Endpoint invalid(final String problem)
    {
        return new Endpoint("", 0, problem);
    }

    private static String problemOfName(final String host)
    {
        if (host.indexOf(':') >= 0)
        {
            return "has host '" + host + "', an IPv6 address must be in brackets: [::1]:20110";
        }
        if (host.isEmpty() || host.length() > MAX_HOST_LENGTH || !host.matches("[A-Za-z0-9._-]+"))
        {
            return "has host '" + host + "', must be a name or an address of letters, digits, '.', '-' and '_'";
        }
        if (host.matches("[0-9.]+") && !isIpv4(host))
        {
            return "has host '" + host + "', must be four numbers up to 255 if it is an IPv4 address";
        }
        return null;
    }

    private static boolean isIpv4(final String host)
    {
        return isDotted(host) && Stream.of(host.split("\\.", -1)).allMatch(number -> Integer.parseInt(number) <= 255);
    }

    private static String problemOfBracketed(final String host)
    {
        final boolean isGood = host.matches("\\[[0-9A-Fa-f:.]{2,45}(%[A-Za-z0-9._-]{1,32})?]") && host.contains(":") &&
            literal(host.substring(1, host.length() - 1)) != null;
        return isGood ? null : "has host '" + host + "', must be an IPv6 address in brackets: [::1]:20110";
    }

    private static int portOf(final String text)
    {
        final int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        return port <= MAX_PORT ? port : 0;
    }
}

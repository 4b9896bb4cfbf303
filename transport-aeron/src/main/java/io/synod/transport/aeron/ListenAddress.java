// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;

/**
 * The address to which a member binds. That is its address in {@code members}, unless the option {@code listen} names
 * another address: in a container or behind NAT, the advertised address is not local.
 *
 * @param advertised the address at which peers and clients reach the member.
 * @param host       a name or address of this machine; an IPv6 address has no brackets.
 * @param isApart    whether {@code listen} is set, in which case the host is used unchanged.
 */
@Internal
public record ListenAddress(MemberAddress advertised, String host, int port, boolean isApart)
{
    private static final String FORM = "; it is the address to bind to, for example 0.0.0.0 or 10.0.0.1:20110";

    /**
     * Parses the option {@code listen}: {@code host:port}, a host alone to keep the advertised port, or empty to use
     * the advertised address.
     *
     * @throws ConfigException if the text has none of these forms.
     */
    public static ListenAddress of(final MemberAddress advertised, final String text)
    {
        if (text.isEmpty())
        {
            return new ListenAddress(advertised, advertised.host(), advertised.port(), false);
        }
        final boolean hasPort = text.lastIndexOf(':') > text.lastIndexOf(']');
        final Endpoint endpoint = Endpoint.parse(hasPort ? text : text + ':' + advertised.port());
        final String problem =
            endpoint.problem() == null ? Endpoint.problemOfHost(endpoint.host()) : endpoint.problem();
        if (problem != null)
        {
            throw new ConfigException("listen=" + text + ' ' + problem + FORM);
        }
        return new ListenAddress(advertised, endpoint.host(), endpoint.port(), true);
    }

    /** Host and port as {@code host:port}, with an IPv6 address in brackets. */
    public String endpoint()
    {
        return Endpoint.text(host, port);
    }

    /**
     * Returns the host at which clients in this process receive responses: a local address that members can reach.
     *
     * @throws ConfigException if the member listens at a wildcard address, and there is no route to any member.
     */
    public String responseHost(final MemberAddresses members)
    {
        return !isApart ? advertised.host() : Endpoint.isWildcardOrMulticast(host) ? OwnHost.towards(members) : host;
    }

    /** The option that sets this address, for error messages. */
    public String option()
    {
        return isApart ? "listen=" + endpoint() : "members: '" + advertised + "'";
    }
}

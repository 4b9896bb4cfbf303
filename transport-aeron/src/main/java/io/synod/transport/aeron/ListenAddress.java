// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;

/**
 * Where a member listens. That is the address in {@code members}, unless the option {@code listen} names another one:
 * in a container and behind NAT a machine does not have the address at which others reach it.
 *
 * @param told    the address that others have of the member.
 * @param host    name or address of this machine; an IPv6 address has no brackets.
 * @param isApart whether an option names it. Then it is used as it is.
 */
@Internal
public record ListenAddress(MemberAddress told, String host, int port, boolean isApart)
{
    private static final String FORM = "; it is the address to bind to, for example 0.0.0.0 or 10.0.0.1:20110";

    /**
     * Reads the option {@code listen}: {@code host:port}, a host alone for the port of {@code told}, or empty for
     * {@code told} itself.
     *
     * @throws ConfigException if it is neither.
     */
    public static ListenAddress of(final MemberAddress told, final String text)
    {
        if (text.isEmpty())
        {
            return new ListenAddress(told, told.host(), told.port(), false);
        }
        final boolean hasPort = text.lastIndexOf(':') > text.lastIndexOf(']');
        final Endpoint endpoint = Endpoint.parse(hasPort ? text : text + ':' + told.port());
        final String problem =
            endpoint.problem() == null ? Endpoint.problemOfHost(endpoint.host()) : endpoint.problem();
        if (problem != null)
        {
            throw new ConfigException("listen=" + text + ' ' + problem + FORM);
        }
        return new ListenAddress(told, endpoint.host(), endpoint.port(), true);
    }

    /** Host and port as {@code host:port}, with an IPv6 address in brackets. */
    public String endpoint()
    {
        return Endpoint.text(host, port);
    }

    /** Whether only this machine reaches the member for certain. */
    public boolean isLoopback()
    {
        return Endpoint.isLoopback(host) && told.isLoopback();
    }

    /**
     * Where clients in this process listen for answers: an address of this machine that the members reach.
     *
     * @throws ConfigException if the member listens at all addresses, and none is found on the way to the members.
     */
    public String responseHost(final MemberAddresses members)
    {
        return !isApart ? told.host() : Endpoint.isNobodys(host) ? OwnHost.towards(members) : host;
    }

    /** The option that names it, for messages. */
    public String option()
    {
        return isApart ? "listen=" + endpoint() : "members: '" + told + "'";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;

/**
 * The address at which peers and clients reach a member.
 *
 * @param memberId from 0 to 63.
 * @param host     name, IPv4 address, or IPv6 address without brackets.
 * @param port     from 1 to 65535.
 */
public record MemberAddress(int memberId, String host, int port)
{
    public MemberAddress
    {
        if (memberId < 0 || memberId > Ballot.MAX_MEMBER_ID)
        {
            throw new ConfigException("members: id " + memberId + " must be in [0, " + Ballot.MAX_MEMBER_ID + "]");
        }
        final String problem = Endpoint.problemOfHost(host);
        if (problem != null)
        {
            throw new ConfigException("members: '" + memberId + "=" + host + ":" + port + "' " + problem);
        }
        if (port < 1 || port > Endpoint.MAX_PORT)
        {
            throw new ConfigException("members: '" + memberId + "=" + host + ":" + port +
                "' has port " + port + ", must be in [1, " + Endpoint.MAX_PORT + "]");
        }
    }

    /** Returns the address as {@code host:port}, with an IPv6 address in brackets. */
    public String endpoint()
    {
        return Endpoint.text(host, port);
    }

    /** Returns true if the host is {@code localhost} or a loopback address. */
    public boolean isLoopback()
    {
        return Endpoint.isLoopback(host);
    }

    @Override
    public String toString()
    {
        return memberId + "=" + endpoint();
    }
}

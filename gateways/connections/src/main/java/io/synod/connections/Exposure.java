// SPDX-License-Identifier: Apache-2.0
package io.synod.connections;

import java.net.InetSocketAddress;
import java.util.Optional;

import io.synod.annotation.Internal;

/**
 * Decides whether a gateway may serve anonymous clients. A gateway acts with its member's or client's rights, so it
 * would otherwise be a way around the cluster's credentials.
 *
 * @param hasCredentials whether the cluster has credentials.
 * @param isMemberOpen   whether the gateway's member has the option {@code open}; false without a member.
 * @param isGatewayOpen  whether the gateway itself is declared open.
 */
@Internal
public record Exposure(boolean hasCredentials, boolean isMemberOpen, boolean isGatewayOpen)
{
    /** Returns why the clients at an address must authenticate, as a clause for a message; empty if they need not. */
    public Optional<String> reasonToAuthenticate(final InetSocketAddress address)
    {
        if (isGatewayOpen)
        {
            return Optional.empty();
        }
        if (hasCredentials)
        {
            return Optional.of("the cluster has credentials");
        }
        return isMemberOpen || isLoopback(address) ? Optional.empty() :
            Optional.of(address.getHostString() + " is not a loopback address");
    }

    private static boolean isLoopback(final InetSocketAddress address)
    {
        return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.net.InetSocketAddress;

/**
 * Datagrams that were not encrypted with valid credentials, or were altered.
 *
 * @param lastSource the source address of the latest one.
 */
public record FailedAuthentications(long count, InetSocketAddress lastSource)
{
    /** The last source as {@code host:port}, with an IPv6 address in brackets. */
    public String lastEndpoint()
    {
        final String host = lastSource.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + lastSource.getPort();
    }
}

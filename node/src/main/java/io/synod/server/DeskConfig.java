// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import io.synod.protocol.ConfigException;

/**
 * The limits that a member applies to its clients.
 *
 * @param durability       the durability of acknowledgements: 1 for flushed, 2 for written.
 * @param sessionTimeoutNs how long a client can be silent before its session expires and its connection is dropped.
 * @param maxConnections   the maximum number of connected clients. All appenders and subscriptions of one process count
 *                         as one client.
 * @param maxCommandLength the maximum length of a command in bytes.
 * @param maxInFlight      the maximum number of unacknowledged requests per session; at most what the session table
 *                         retains.
 */
public record DeskConfig(
    int durability, long sessionTimeoutNs, int maxConnections, int maxCommandLength, int maxInFlight)
{
    private static final long MIN_SESSION_TIMEOUT_NS = 100_000_000L;

    public DeskConfig
    {
        if (sessionTimeoutNs < MIN_SESSION_TIMEOUT_NS)
        {
            throw new ConfigException(
                "sessionTimeout=" + sessionTimeoutNs + "ns must be >= " + MIN_SESSION_TIMEOUT_NS + "ns");
        }
        if (maxConnections < 1 || maxConnections > 1 << 16)
        {
            throw new ConfigException("maxConnections=" + maxConnections + " must be in [1, 65536]");
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.Properties;

import io.synod.client.ClientTimes;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.ClientIdentity;

/**
 * The configuration of a remote client.
 *
 * @param members          all members with their addresses.
 * @param clusterName      the same as on the members.
 * @param responseHost     name or address of this machine, reachable from the members.
 * @param times            intervals and timeouts of the client.
 * @param maxCommandLength limit in bytes until the leader is known, which has its own.
 * @param transport        sockets, buffers and the media driver.
 */
public record ClientConfig(
    MemberAddresses members,
    String clusterName,
    String responseHost,
    ClientTimes times,
    int maxCommandLength,
    TransportConfig transport)
{
    public ClientConfig
    {
        if (clusterName.isEmpty())
        {
            throw new ConfigException("clusterName must not be empty");
        }
        if (responseHost.isEmpty())
        {
            throw new ConfigException("responseHost must not be empty: name an address of this machine that the " +
                "members can reach");
        }
        MemberAddresses.checkResponseHost(responseHost);
        if (maxCommandLength < 0)
        {
            throw new ConfigException("maxCommandLength=" + maxCommandLength + " must be >= 0");
        }
    }

    /**
     * Defaults for a cluster on this machine: members answer to the loopback address.
     *
     * @param members as {@code 0=host:port,1=host:port,...}.
     * @return a configuration.
     */
    public static ClientConfig defaults(final String members)
    {
        return OptionViews.client(OptionValues.DEFAULTS.with(NodeOptions.MEMBERS, MemberAddresses.parse(members)));
    }

    /**
     * Reads an options file, with one {@code name=value} in each line.
     *
     * @param properties the file; must set {@code members}.
     * @return a configuration.
     * @throws ConfigException if an option is wrong or unknown; the message says how to correct it.
     */
    public static ClientConfig load(final Path properties)
    {
        return load(Options.read(properties));
    }

    /**
     * Reads options.
     *
     * @param properties named after the components of this record, as in {@code times.keepAliveInterval=200ms}.
     * @return a configuration.
     * @throws ConfigException if an option is wrong or unknown; the message says how to correct it.
     */
    public static ClientConfig load(final Properties properties)
    {
        return OptionViews.client(OptionValues.parse(properties, NodeOptions.ofClient()));
    }

    public ClientConfig withClusterName(final String newClusterName)
    {
        return new ClientConfig(members, newClusterName, responseHost, times, maxCommandLength, transport);
    }

    public ClientConfig withResponseHost(final String newResponseHost)
    {
        return new ClientConfig(members, clusterName, newResponseHost, times, maxCommandLength, transport);
    }

    public ClientConfig withTimes(final ClientTimes newTimes)
    {
        return new ClientConfig(members, clusterName, responseHost, newTimes, maxCommandLength, transport);
    }

    public ClientConfig withTransport(final TransportConfig newTransport)
    {
        return new ClientConfig(members, clusterName, responseHost, times, maxCommandLength, newTransport);
    }

    /**
     * What clients and members put into each message, so that other clusters ignore it.
     *
     * @return the same for all clients and members of this cluster.
     */
    public ClientIdentity clientIdentity()
    {
        return new ClientIdentity(NodeConfig.clusterIdOf(clusterName), 0);
    }
}

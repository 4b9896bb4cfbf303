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
 * @param members          the members and their addresses.
 * @param clusterName      must match the members' cluster name.
 * @param responseHost the name or address of this machine at which the client receives responses. If it is a loopback
 *     address, as by default, and a member runs on another machine, the client uses the address of the local interface
 *     through which it reaches that member.
 * @param times            the client's intervals and timeouts.
 * @param maxCommandLength the command size limit in bytes, used until the leader's limit is known.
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
     * Returns the defaults, which suit members on this machine and on others.
     *
     * @param members the members, as {@code 0=host:port,1=host:port,...}.
     */
    public static ClientConfig defaults(final String members)
    {
        return OptionViews.client(OptionValues.DEFAULTS.with(NodeOptions.MEMBERS, MemberAddresses.parse(members)));
    }

    /**
     * Reads an options file, with one {@code name=value} per line.
     *
     * @param properties the file, which must set {@code members}.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static ClientConfig load(final Path properties)
    {
        return load(Options.read(properties));
    }

    /**
     * Reads options from properties.
     *
     * @param properties options named after this record's components, as in {@code times.keepAliveInterval=200ms}.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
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

    /** Returns the cluster identity that every client message carries, so that other clusters ignore it. */
    public ClientIdentity clientIdentity()
    {
        return new ClientIdentity(NodeConfig.clusterIdOf(clusterName), 0);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.Properties;

import io.synod.annotation.Internal;
import io.synod.client.ClientTimes;
import io.synod.client.aeron.AeronTransport;
import io.synod.client.aeron.CallerHost;
import io.synod.client.aeron.LoopThread;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LoopEnvironment;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.keys.Party;

/**
 * The validated options of a remote client, from {@link ClientBuilder#config}, for Synod's own tools and gateways.
 *
 * @param members          the members and their addresses.
 * @param clusterName      must match the members' cluster name.
 * @param responseHost the name or address of this machine at which the client receives responses. If it is a loopback
 *     address, as by default, and a member runs on another machine, the client uses the address of the local interface
 *     through which it reaches that member.
 * @param times            the client's intervals and timeouts.
 * @param maxCommandLength the command size limit in bytes, used until the leader's limit is known.
 * @param transport        sockets, buffers and the media driver.
 * @param ioThread         false if the application runs the client in its polls.
 * @hidden
 */
@SuppressWarnings({"InvalidBlockTag", "exports"})
@Internal
public record ClientConfig(
    MemberAddresses members,
    String clusterName,
    String responseHost,
    ClientTimes times,
    int maxCommandLength,
    TransportConfig transport,
    boolean ioThread)
{
    /** The default of the option {@code clusterName}. */
    public static final String DEFAULT_CLUSTER_NAME = "synod";

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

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
     * Reads options from properties.
     *
     * @param properties the option names and values, as in an options file.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static ClientConfig load(final Properties properties)
    {
        return OptionViews.client(OptionValues.parse(properties, NodeOptions.ofClient()));
    }

    public ClientConfig withResponseHost(final String newResponseHost)
    {
        return new ClientConfig(members, clusterName, newResponseHost, times, maxCommandLength, transport, ioThread);
    }

    public ClientConfig withTransport(final TransportConfig newTransport)
    {
        return new ClientConfig(members, clusterName, responseHost, times, maxCommandLength, newTransport, ioThread);
    }

    ClientConfig withMembers(final MemberAddresses newMembers)
    {
        return new ClientConfig(newMembers, clusterName, responseHost, times, maxCommandLength, transport, ioThread);
    }

    ClientLoop newLoop()
    {
        final AeronTransport aeron = new AeronTransport(transport, responseHost);
        return new ClientLoop(LoopEnvironment.system(() -> null), aeron, members, clientIdentity(), times,
            loop -> ioThread ? new LoopThread(loop, aeron::sockets) : new CallerHost(loop, aeron::sockets));
    }

    /** Creates a loop that runs on its callers, and keeps to these members. The caller must close it. */
    public ClientLoop newDedicatedLoop()
    {
        return new ClientLoop(LoopEnvironment.system(() -> null), new AeronTransport(transport, responseHost), members,
            clientIdentity(), times, CallerHost::new).pinMembers();
    }

    /** Returns the cluster identity that every client message carries, so that other clusters ignore it. */
    public ClientIdentity clientIdentity()
    {
        return identityOf(clusterName);
    }

    static ClientIdentity identityOf(final String clusterName)
    {
        return new ClientIdentity(clusterIdOf(clusterName), 0);
    }

    /**
     * Returns the cluster id used in messages and in the journal: the FNV-1a hash of the name, and never 0.
     *
     * @param clusterName a non-empty name.
     */
    public static long clusterIdOf(final String clusterName)
    {
        long hash = FNV_BASIS;
        for (int i = 0; i < clusterName.length(); i++)
        {
            hash = (hash ^ clusterName.charAt(i)) * FNV_PRIME;
        }
        return hash == 0 ? 1 : hash;
    }

    /** See {@link ClientBuilder#connect}. */
    public SynodClient connect()
    {
        return SynodClient.open(this);
    }

    /** See {@link ClientBuilder#connectAdmin}. */
    public ClusterAdmin connectAdmin()
    {
        final Party party = Credentials.party(transport);
        return new ClusterAdmin(party, party, new AdminCalls(this));
    }
}

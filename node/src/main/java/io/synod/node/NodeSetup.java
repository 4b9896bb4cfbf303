// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;

import io.synod.annotation.Internal;
import io.synod.journal.JournalConfig;
import io.synod.member.config.LiveOptions;
import io.synod.member.config.StartRules;
import io.synod.options.Option;
import io.synod.options.OptionValues;
import io.synod.protocol.ConfigException;
import io.synod.retention.RetentionConfig;
import io.synod.role.Limits;
import io.synod.transport.aeron.ListenAddress;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.ClientIdentity;

/**
 * All options of a node, validated and immutable. {@link NodeBuilder#setup} creates one, and {@link SynodNode#reload}
 * applies one to a running node. {@code docs/reference/options.md} lists the options.
 */
public final class NodeSetup
{
    private final OptionValues values;
    private final Limits limits;
    private final TransportConfig transport;
    private final LiveOptions live;
    private final long listeningNs;

    private NodeSetup(final OptionValues values, final long listeningNs)
    {
        this.values = values;
        this.listeningNs = listeningNs;
        limits = OptionViews.limits(values);
        transport = OptionViews.transport(values);
        live = OptionViews.live(values);
    }

    /** Creates a setup, and checks the rules that involve several options. */
    static NodeSetup of(final OptionValues values)
    {
        final NodeSetup setup = new NodeSetup(values, StartRules.DEFAULT.listenNs());
        SetupRules.check(setup);
        return setup;
    }

    /**
     * Reads an options file, with one {@code name=value} in each line.
     *
     * @param properties the file; must set {@code memberId}, {@code members} and {@code dataDirectory}.
     * @return all options of the node.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static NodeSetup load(final Path properties)
    {
        return load(Options.read(properties));
    }

    /**
     * Creates a setup from properties.
     *
     * @param properties the option names and values, as in an options file.
     * @return all options of the node.
     * @throws ConfigException if an option is invalid or unknown; the message explains how to correct it.
     */
    public static NodeSetup load(final Properties properties)
    {
        return of(OptionValues.parse(properties, NodeOptions.ofMember()));
    }

    /** Returns the names of all options that {@link #load(Properties)} and {@link NodeBuilder#option} accept. */
    public static List<String> optionNames()
    {
        return NodeOptions.ofMember().stream().map(Option::name).toList();
    }

    /** Returns this member's id. */
    public int memberId()
    {
        return get(NodeOptions.MEMBER_ID);
    }

    /** Returns this member's address in the option {@code members}. */
    public MemberAddress address()
    {
        return members().address(memberId());
    }

    /** Returns the UDP address to bind, or an empty string if the node binds its {@link #address}. */
    public String listen()
    {
        return get(NodeOptions.LISTEN);
    }

    /** Returns the directory in which this member stores its data. */
    public Path dataDirectory()
    {
        return get(NodeOptions.DATA_DIRECTORY);
    }

    /** Returns the name that separates clusters on one network. */
    public String clusterName()
    {
        return get(NodeOptions.CLUSTER_NAME);
    }

    /** Returns the size of the largest command in bytes. */
    public int maxCommandLength()
    {
        return limits.maxCommandLength();
    }

    /** Returns whether the option {@code open} lets this member serve the network without credentials. */
    public boolean isOpen()
    {
        return get(NodeOptions.OPEN);
    }

    /**
     * Returns the members at the first startup.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public MemberAddresses members()
    {
        return get(NodeOptions.MEMBERS);
    }

    /**
     * Returns the protocol's limits.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public Limits limits()
    {
        return limits;
    }

    /**
     * Returns the options of sockets, buffers and the media driver.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public TransportConfig transport()
    {
        return transport;
    }

    /**
     * Returns the journal's configuration, with the cluster and member ids that it verifies when it is opened.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public JournalConfig journalConfig()
    {
        return JournalConfig.defaults(ClientConfig.clusterIdOf(clusterName()), memberId())
            .withSegmentLength(get(NodeOptions.SEGMENT_LENGTH))
            .withDurability(get(NodeOptions.DURABILITY));
    }

    /**
     * Returns how much of the log is kept.
     *
     * @hidden
     */
    @SuppressWarnings({"InvalidBlockTag", "exports"})
    @Internal
    public RetentionConfig retention()
    {
        return live.retention();
    }

    <T> T get(final Option<T> option)
    {
        return values.get(option);
    }

    OptionValues values()
    {
        return values;
    }

    NodeSetup reloadedFrom(final NodeSetup newer)
    {
        return new NodeSetup(values.reloadedFrom(newer.values), listeningNs);
    }

    /** The options that may change while a node runs. */
    LiveOptions live()
    {
        return live;
    }

    ClientIdentity clientIdentity()
    {
        return ClientConfig.identityOf(clusterName());
    }

    StartRules startRules()
    {
        return new StartRules(get(NodeOptions.JOIN), get(NodeOptions.AUTO_REPLACE),
            get(NodeOptions.START_BY_MAJORITY), listeningNs, get(NodeOptions.DROP_STATE_MACHINE));
    }

    ListenAddress listenAddress()
    {
        return ListenAddress.of(address(), listen());
    }

    <T> NodeSetup with(final Option<T> option, final T value)
    {
        return with(old -> old.with(option, value));
    }

    NodeSetup with(final UnaryOperator<OptionValues> change)
    {
        return of(change.apply(values)).withListening(listeningNs);
    }

    /** For tests: sets how long the only member in {@code members} listens for others before it forms a cluster. */
    NodeSetup withListening(final long listenNs)
    {
        return new NodeSetup(values, listenNs);
    }
}

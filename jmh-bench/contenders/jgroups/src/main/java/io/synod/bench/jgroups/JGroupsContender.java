// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jgroups;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.Version;
import org.jgroups.conf.ConfiguratorFactory;
import org.jgroups.conf.ProtocolConfiguration;
import org.jgroups.conf.ProtocolStackConfigurator;

import io.synod.bench.system.Bus;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.EmbeddedContender;

/**
 * JGroups with total order. It stores nothing. The stack is the {@code tcp.xml} of its jar, which JGroups recommends
 * for throughput, with {@code SEQUENCER} where its {@code sequencer.xml} has it. An option such as {@code
 * jgroups.TCP.bundler_type} sets an attribute of a protocol.
 */
public final class JGroupsContender implements EmbeddedContender
{
    private static final String PREFIX = "jgroups.";
    /** A sender with fewer in flight cannot fill a TCP segment of the loopback device, and so Nagle delays it. */
    private static final int MESSAGES_PER_SEGMENT = 500;
    private static final long POLL_MILLIS = 10;

    @Override
    public String name()
    {
        return "jgroups";
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return Version.printVersion() + ", tcp.xml with SEQUENCER, " + tuning(setup);
    }

    private static Map<String, String> tuning(final ClusterSetup setup)
    {
        final Map<String, String> attributes = new TreeMap<>();
        // Its tcp.xml has Nagle's algorithm on. Its tcp-low-latency.xml, for senders that wait, has it off.
        final int inFlight = Integer.parseInt(setup.options().get(IN_FLIGHT));
        attributes.put("TCP.tcp_nodelay", Boolean.toString(inFlight < MESSAGES_PER_SEGMENT));
        setup.options().entrySet().stream().filter(option -> option.getKey().startsWith(PREFIX))
            .forEach(option -> attributes.put(option.getKey().substring(PREFIX.length()), option.getValue()));
        return attributes;
    }

    @Override
    public Bus join(final ClusterSetup setup, final int memberId, final Bus.Receiver receiver) throws Exception
    {
        final JChannel channel = new JChannel(new Stack(protocols(setup, memberId)));
        channel.setReceiver(new Receiver()
        {
            @Override
            public void receive(final Message message)
            {
                receiver.onMessage(message.getArray(), message.getOffset());
            }
        });
        // Members that start at the same time may form separate groups, which merge only after many seconds.
        final Path founded = setup.directory().resolve("founded");
        await(() -> memberId == 0 || Files.exists(founded));
        channel.connect("bench");
        Files.writeString(founded, "");
        await(() -> channel.getView().size() == setup.members());
        return new Channel(channel);
    }

    private static void await(final BooleanSupplier condition) throws InterruptedException
    {
        while (!condition.getAsBoolean())
        {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static List<ProtocolConfiguration> protocols(final ClusterSetup setup, final int memberId) throws Exception
    {
        final List<ProtocolConfiguration> stack =
            new ArrayList<>(ConfiguratorFactory.getStackConfigurator("tcp.xml").getProtocolStack());
        stack.add(indexOf(stack, "FRAG2"), new ProtocolConfiguration("SEQUENCER", new HashMap<>()));
        // Nothing may listen outside this member's ports on the loopback address, or print to standard output.
        final Map<String, String> attributes = new HashMap<>(Map.of(
            "TCP.bind_addr", "127.0.0.1", "TCP.bind_port", Integer.toString(setup.port(memberId)),
            "TCP.port_range", "0", "TCP.diag.enabled", "false",
            "TCPPING.initial_hosts", "127.0.0.1[" + setup.port(0) + "]", "TCPPING.port_range", "0",
            "FD_SOCK2.bind_addr", "127.0.0.1", "FD_SOCK2.offset", "1", "GMS.print_local_addr", "false"));
        // The founder has nobody to wait for, and the others must not give up on it.
        attributes.put("GMS.join_timeout", memberId == 0 ? "10" : "60000");
        attributes.putAll(tuning(setup));
        attributes.forEach((name, value) ->
        {
            final String[] parts = name.split("\\.", 2);
            stack.get(indexOf(stack, parts[0])).getProperties().put(parts[parts.length - 1], value);
        });
        return stack;
    }

    private static int indexOf(final List<ProtocolConfiguration> stack, final String protocol)
    {
        final List<String> names = stack.stream().map(each -> each.getProtocolName().replace("pbcast.", "")).toList();
        if (!names.contains(protocol))
        {
            throw new IllegalArgumentException("--set " + PREFIX + protocol + ": the protocols are " + names);
        }
        return names.indexOf(protocol);
    }

    private record Stack(List<ProtocolConfiguration> protocols) implements ProtocolStackConfigurator
    {
        @Override
        public String getProtocolStackString()
        {
            return protocols.toString();
        }

        @Override
        public List<ProtocolConfiguration> getProtocolStack()
        {
            return protocols;
        }
    }

    private record Channel(JChannel channel) implements Bus
    {
        @Override
        public void send(final byte[] message) throws Exception
        {
            channel.send(new BytesMessage(null, message));
        }

        @Override
        public boolean isLeader()
        {
            return channel.getAddress().equals(channel.getView().getCoord());
        }

        @Override
        public void close()
        {
            channel.close();
        }
    }
}

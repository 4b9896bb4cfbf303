// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.ReplicatedStateMachine;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.Subscribers;
import io.synod.node.ClientBuilder;
import io.synod.node.NodeBuilder;
import io.synod.node.NodeSetup;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;

/**
 * Runs Synod's members and clients for a benchmark. The option {@code keys} and those that begin with {@code
 * transport.} apply to members and clients. All others apply only to members.
 */
public class SynodContender implements Contender
{
    /** The name of the option that sets the size of each member's state machine, in MiB. */
    public static final String STATE = "bench.state";

    /** The name of the option that makes each member serve HTTP, on its Synod port plus one. The value is ignored. */
    public static final String HTTP = "bench.http";

    /** The name of the option that gives a client which polls an appender an I/O thread, if it is true. */
    private static final String IO_THREAD = "bench.ioThread";

    @Override
    public String name()
    {
        return "synod";
    }

    @Override
    public List<String> jvmOptions()
    {
        // The state machine needs direct memory for its state, and as much again for copies during a snapshot.
        return List.of("-XX:MaxDirectMemorySize=4g");
    }

    @Override
    public boolean hasEqualTimeouts()
    {
        return true;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        final Properties properties = memberProperties(setup, 0);
        properties.keySet().removeAll(Set.of("members", "memberId", "dataDirectory"));
        return properties.stringPropertyNames().stream().sorted()
            .map(name -> name + "=" + properties.getProperty(name)).collect(Collectors.joining(", "));
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId)
    {
        final int mebibytes = Integer.parseInt(setup.options().getOrDefault(STATE, "0"));
        return asMember(launch(setup, memberId, mebibytes == 0 ? null : new PagedState(mebibytes)), memberId, null);
    }

    /** Adapts a node to {@link Member}. Closing the member also closes the gateway, which may be null. */
    public static Member asMember(final SynodNode node, final int memberId, final AutoCloseable gateway)
    {
        return Member.of(() -> node.leaderMemberId() == memberId, () -> CloseHelper.closeAll(gateway, node));
    }

    /** Whether gateways can be declared open. With {@code --older}, this may run on 1.1.0, where they cannot. */
    public static boolean hasOpenGateways()
    {
        return NodeSetup.optionNames().contains("open");
    }

    /** Starts a node with the options of a setup. The state machine may be null. */
    public static SynodNode launch(
        final ClusterSetup setup, final int memberId, final ReplicatedStateMachine machine)
    {
        final NodeBuilder builder = SynodNode.builder(NodeSetup.load(memberProperties(setup, memberId)));
        return (machine == null ? builder : builder.stateMachine(machine)).start();
    }

    @Override
    public Client connect(final ClusterSetup setup)
    {
        return new SynodLoadClient(newPolledClient(setup));
    }

    @Override
    public boolean hasSubscribers()
    {
        return true;
    }

    @Override
    public Subscribers subscribe(
        final ClusterSetup setup, final int processId, final long firstNumber,
        final List<? extends Subscribers.Handler> handlers)
    {
        return new SynodSubscribers(newClient(setup), firstNumber, handlers);
    }

    public static SynodClient newClient(final ClusterSetup setup)
    {
        return clientBuilder(setup, IntStream.range(0, setup.members())).connect();
    }

    /** Returns a client whose network work the caller's polls do. In 1.1.0 they always do, and there is no option. */
    static SynodClient newPolledClient(final ClusterSetup setup)
    {
        final ClientBuilder builder = clientBuilder(setup, IntStream.range(0, setup.members()));
        if (Stream.of(ClientBuilder.class.getMethods()).anyMatch(method -> "withoutIoThread".equals(method.getName())))
        {
            builder.option("ioThread", setup.options().getOrDefault(IO_THREAD, "false"));
        }
        return builder.connect();
    }

    public static ClientBuilder clientBuilder(final ClusterSetup setup, final IntStream memberIds)
    {
        final ClientBuilder builder = SynodClient.builder(members(setup, memberIds))
            .option("transport.loopbackMtuLength", Integer.toString(setup.mtuLength()));
        setup.options().entrySet().stream()
            .filter(option -> option.getKey().startsWith("transport.") || "keys".equals(option.getKey()))
            .forEach(option -> builder.option(option.getKey(), option.getValue()));
        return builder;
    }

    private static Properties memberProperties(final ClusterSetup setup, final int memberId)
    {
        final Properties properties = new Properties();
        properties.setProperty("memberId", Integer.toString(memberId));
        properties.setProperty("members", members(setup, IntStream.range(0, setup.members())));
        properties.setProperty("dataDirectory", setup.directoryOf(memberId).toString());
        properties.setProperty("durability", setup.isForced() ? "FLUSHED" : "WRITTEN");
        properties.setProperty("idleMode", "YIELD");
        properties.setProperty("transport.loopbackMtuLength", Integer.toString(setup.mtuLength()));
        if (setup.failOver() == FailOver.FAST)
        {
            properties.putAll(Map.of("timing.heartbeatInterval", "5ms", "timing.leaderTimeout", "25ms"));
        }
        else if (setup.failOver() == FailOver.EQUAL)
        {
            properties.putAll(Map.of("timing.heartbeatInterval", "60ms", "timing.leaderTimeout", "300ms"));
        }
        if (setup.options().containsKey(HTTP))
        {
            properties.setProperty("http", "127.0.0.1:" + (setup.port(memberId) + 1));
        }
        properties.putAll(setup.options());
        properties.keySet().removeIf(name -> name.toString().startsWith("bench."));
        return properties;
    }

    private static String members(final ClusterSetup setup, final IntStream memberIds)
    {
        return memberIds.mapToObj(id -> id + "=127.0.0.1:" + setup.port(id)).collect(Collectors.joining(","));
    }
}

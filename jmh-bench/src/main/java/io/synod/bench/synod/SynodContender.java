// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;

import io.synod.ReplicatedStateMachine;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.node.ClientConfig;
import io.synod.node.NodeSetup;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;

/**
 * Synod itself. Options of the setup that begin with {@code transport.} are for members and clients, all others for
 * members only.
 */
public final class SynodContender implements Contender
{
    /** An option of the setup: MiB of the state machine that each member hosts. */
    public static final String STATE = "bench.state";

    /** An option of the setup: if it is present, each member serves HTTP on the port after its own. */
    public static final String HTTP = "bench.http";

    private static final String TRANSPORT = "transport.";

    @Override
    public String name()
    {
        return "synod";
    }

    @Override
    public List<String> jvmOptions()
    {
        // The state machine keeps its state outside the heap, twice while it writes a snapshot.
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
        properties.remove("members");
        properties.remove("memberId");
        properties.remove("dataDirectory");
        final StringJoiner settings = new StringJoiner(", ");
        properties.stringPropertyNames().stream().sorted()
            .forEach(name -> settings.add(name + "=" + properties.getProperty(name)));
        return settings.toString();
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId)
    {
        final int mebibytes = Integer.parseInt(setup.options().getOrDefault(STATE, "0"));
        return startMember(setup, memberId, mebibytes == 0 ? null : new PagedState(mebibytes));
    }

    /** Starts a member with a state machine; null for none. */
    static Member startMember(final ClusterSetup setup, final int memberId, final ReplicatedStateMachine machine)
    {
        final SynodNode node = launch(setup, memberId, machine);
        return new Member()
        {
            @Override
            public boolean isLeader()
            {
                return node.leaderMemberId() == memberId;
            }

            @Override
            public void close()
            {
                node.close();
            }
        };
    }

    /** Starts a member as this contender does, for another one that is built on it. The machine may be null. */
    public static SynodNode launch(
        final ClusterSetup setup, final int memberId, final ReplicatedStateMachine machine)
    {
        return SynodNode.launch(NodeSetup.load(memberProperties(setup, memberId)), machine);
    }

    @Override
    public Client connect(final ClusterSetup setup)
    {
        return SynodLoadClient.connect(ClientConfig.load(clientProperties(setup)));
    }

    /** Connects a client to the whole cluster. */
    public static SynodClient newClient(final ClusterSetup setup)
    {
        return SynodClient.connect(ClientConfig.load(clientProperties(setup)));
    }

    /** The options of a client of the whole cluster. */
    static Properties clientProperties(final ClusterSetup setup)
    {
        return clientProperties(setup, members(setup));
    }

    /** The options of a client that connects to this member only. */
    static Properties clientProperties(final ClusterSetup setup, final int memberId)
    {
        return clientProperties(setup, member(setup, memberId));
    }

    private static Properties clientProperties(final ClusterSetup setup, final String members)
    {
        final Properties properties = new Properties();
        properties.setProperty("members", members);
        properties.setProperty("transport.loopbackMtuLength", Integer.toString(setup.mtuLength()));
        setup.options().forEach((name, value) ->
        {
            if (name.startsWith(TRANSPORT) || "keys".equals(name))
            {
                properties.setProperty(name, value);
            }
        });
        return properties;
    }

    private static Properties memberProperties(final ClusterSetup setup, final int memberId)
    {
        final Properties properties = new Properties();
        properties.setProperty("memberId", Integer.toString(memberId));
        properties.setProperty("members", members(setup));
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
        properties.remove(STATE);
        properties.keySet().removeIf(name -> name.toString().startsWith("bench."));
        return properties;
    }

    private static String members(final ClusterSetup setup)
    {
        final StringJoiner members = new StringJoiner(",");
        for (int i = 0; i < setup.members(); i++)
        {
            members.add(member(setup, i));
        }
        return members.toString();
    }

    private static String member(final ClusterSetup setup, final int memberId)
    {
        return memberId + "=127.0.0.1:" + setup.port(memberId);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.zookeepergateway;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.bench.synod.SynodContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Member;
import io.synod.bench.zookeeper.ZooKeeperContender;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.tree.TreeMachine;
import io.synod.zookeeper.GatewayConfig;
import io.synod.zookeeper.ZooKeeperGateway;

/**
 * Benchmarks Synod's ZooKeeper gateway, with the same client as the ZooKeeper benchmark. The members are configured as
 * {@code synod zookeeper} configures them.
 */
public final class TreeContender extends ZooKeeperContender
{
    @Override
    public String name()
    {
        return "zookeeper-gateway";
    }

    @Override
    public List<String> jvmOptions()
    {
        final List<String> options = new ArrayList<>(super.jvmOptions());
        // Keep the bounds checks, as a default installation does.
        options.add("-Dagrona.disable.bounds.checks=false");
        return options;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "as 'synod zookeeper' starts it, durability=" + durability(setup) + " " + setup.options();
    }

    private static String durability(final ClusterSetup setup)
    {
        return setup.isForced() ? "FLUSHED" : "WRITTEN";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        final String members = IntStream.range(0, setup.members())
            .mapToObj(id -> id + "=127.0.0.1:" + setup.port(id)).collect(Collectors.joining(","));
        final Properties properties = new Properties();
        properties.setProperty("memberId", Integer.toString(memberId));
        properties.setProperty("members", members);
        properties.setProperty("dataDirectory", setup.directoryOf(memberId).toString());
        properties.setProperty("durability", durability(setup));
        // Room for the largest requests of ZooKeeper.
        properties.setProperty("limits.maxCommandLength", "1600k");
        properties.setProperty("limits.maxBatchLength", "1604k");
        properties.putAll(setup.options());
        properties.keySet().removeIf(name -> name.toString().startsWith("bench."));
        final TreeMachine tree = new TreeMachine();
        final SynodNode node =
            SynodNode.builder(NodeSetup.load(properties)).stateMachine(ZooKeeperGateway.host(tree)).start();
        final GatewayConfig config =
            GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), setup.port(memberId)));
        final ZooKeeperGateway gateway =
            ZooKeeperGateway.start(SynodContender.hasOpenGateways() ? config.withOpen(true) : config, node, tree);
        return SynodContender.asMember(node, memberId, gateway);
    }
}

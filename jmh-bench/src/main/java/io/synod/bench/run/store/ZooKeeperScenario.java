// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.store;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import picocli.CommandLine.Option;

import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.ClusterScenario;

/** A command that compares Synod's ZooKeeper gateway with ZooKeeper. The load comes from this process. */
abstract class ZooKeeperScenario extends ClusterScenario
{
    static final String GATEWAY = "zookeeper-gateway";

    @Option(names = "--payload", description = "Data size per znode in bytes (default: ${DEFAULT-VALUE}).")
    int payload = PAYLOAD;

    /** Like {@link #onCluster}, for a ZooKeeper cluster. It omits the member options, which apply only to Synod. */
    final void onZooKeeper(final Cluster.Measurement measurement) throws Exception
    {
        onCluster("zookeeper", Map.of(), options.tunedJvmOptions(), measurement);
    }

    /** The addresses for clients, the leader's first. */
    static List<InetSocketAddress> servers(final Cluster cluster)
    {
        final int leader = cluster.awaitLeader();
        final int size = cluster.members.size();
        return IntStream.range(0, size).mapToObj(index -> server(cluster, (leader + index) % size)).toList();
    }

    static InetSocketAddress server(final Cluster cluster, final int memberId)
    {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.setup.port(memberId));
    }
}

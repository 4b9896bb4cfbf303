// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.zookeeper;

import java.util.List;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;

/** Benchmarks ZooKeeper, with a server in each member process and ZooKeeper's Java client. */
public class ZooKeeperContender implements Contender
{
    @Override
    public String name()
    {
        return "zookeeper";
    }

    @Override
    public List<String> jvmOptions()
    {
        // ZooKeeper reads these settings from system properties, not from its configuration file.
        return List.of(
            "-Dzookeeper.globalOutstandingLimit=100000",
            "-Dzookeeper.digest.enabled=false",
            "-Dzookeeper.skipACL=yes",
            "-Dzookeeper.admin.enableServer=false",
            "-Dzookeeper.4lw.commands.whitelist=srvr",
            "-Djava.net.preferIPv4Stack=true");
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "NIO, forceSync " + ZooKeeperMember.forceSync(setup) + ", digests and ACLs off, 100,000 requests " +
            "outstanding; tick " + ZooKeeperMember.tickMs(setup) + " ms, a leader or follower is given up after " +
            ZooKeeperMember.SYNC_LIMIT + " ticks; beside other systems than Synod's gateway: asynchronous setData of " +
            "one node, client connected to the leader";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws Exception
    {
        return new ZooKeeperMember(setup, memberId);
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return new NodeClient(setup);
    }
}

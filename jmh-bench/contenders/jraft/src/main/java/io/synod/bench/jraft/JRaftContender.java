// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.util.List;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;

/** SOFA-JRaft, with its own RPC (Bolt) between members and to the client. */
public final class JRaftContender implements Contender
{
    @Override
    public String name()
    {
        return "jraft";
    }

    @Override
    public List<String> jvmOptions()
    {
        // The first flag keeps requests in order. JRaft sets it too, but only after Bolt has read it.
        return List.of(
            "-Dbolt.rpc.dispatch-msg-list-in-default-executor=false", "-Djava.net.preferIPv4Stack=true");
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "Bolt RPC, up to " + BatchingClient.batch(setup) + " commands in a request and in a log entry, as its " +
            "key-value store's client does it; log in RocksDB, sync " + setup.isForced() +
            ", statistics off; election timeout " + JRaftMember.electionMs(setup) + " ms and up to " +
            JRaftMember.electionDelayMs(setup) + " more, ten heartbeats in it; no snapshots";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws Exception
    {
        return JRaftMember.start(setup, memberId);
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return BatchingClient.connect(setup);
    }
}

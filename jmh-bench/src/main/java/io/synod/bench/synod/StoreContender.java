// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.time.Duration;
import java.util.List;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.store.StoreMachine;

/** Synod's store of keys and values, as programs use it. Takes the same options as Synod. */
public final class StoreContender implements Contender
{
    private final SynodContender synod = new SynodContender();

    @Override
    public String name()
    {
        return "store";
    }

    @Override
    public List<String> jvmOptions()
    {
        return synod.jvmOptions();
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "futures of " + StoreLoadClient.KEYS + " keys in turn; " + synod.settings(setup);
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId)
    {
        return SynodContender.startMember(setup, memberId, new StoreMachine());
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return new StoreLoadClient(connectClient(setup), Boolean.parseBoolean(setup.options().get(READS)));
    }

    /** Connects a client to the cluster, and waits for a leader. */
    public static SynodClient connectClient(final ClusterSetup setup) throws InterruptedException
    {
        final SynodClient log = SynodClient.connect(ClientConfig.load(SynodContender.clientProperties(setup)));
        log.awaitLeader(Duration.ofMinutes(1));
        return log;
    }
}

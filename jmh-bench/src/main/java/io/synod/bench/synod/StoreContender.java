// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.time.Duration;
import java.util.List;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.node.SynodClient;
import io.synod.store.StoreMachine;

/** Benchmarks Synod's key-value store through its asynchronous API, with the options of {@link SynodContender}. */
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
        return SynodContender.asMember(SynodContender.launch(setup, memberId, new StoreMachine()), memberId, null);
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        final SynodClient client = SynodContender.newClient(setup);
        client.awaitLeader(Duration.ofMinutes(1));
        return new StoreLoadClient(client, Boolean.parseBoolean(setup.options().get(READS)));
    }

    public static String key(final long number)
    {
        return "bench/" + number % StoreLoadClient.KEYS;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeroncluster;

import java.util.List;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;

/** Benchmarks Aeron Cluster, with a service that answers each command. */
public final class AeronClusterContender implements Contender
{
    @Override
    public String name()
    {
        return "aeron-cluster";
    }

    @Override
    public List<String> jvmOptions()
    {
        return List.of("--add-opens=java.base/java.util.zip=ALL-UNNAMED");
    }

    @Override
    public boolean hasEqualTimeouts()
    {
        return true;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return ClusterOptions.describe(setup);
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId)
    {
        return new AeronClusterMember(setup, memberId);
    }

    @Override
    public Client connect(final ClusterSetup setup)
    {
        return new ClusterClient(setup);
    }
}

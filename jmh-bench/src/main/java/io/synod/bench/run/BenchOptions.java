// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.protocol.ConfigException;

/** What the commands that compare systems take. */
final class BenchOptions extends ClusterOptions
{
    private static final Set<String> SYNODS = Set.of("synod", "store", "gateway", "zookeeper-gateway");

    @Option(
        names = "--against", split = ",", paramLabel = "NAME",
        description = "Systems to compare with, in the same run, by turns: aeron (the bare round of " +
            "frames, no logic), store (Synod's), and, built by ./mvnw -Pcontenders -DskipTests package: " +
            "aeron-cluster, zookeeper, etcd, jraft, gateway (Synod for etcd's clients) and zookeeper-gateway (for " +
            "ZooKeeper's).")
    private List<String> against = List.of();

    @Option(names = "--without-synod", description = "Only the others.")
    private boolean isWithoutSynod;

    @Option(names = "--rounds", defaultValue = "3", description = "Runs of each; medians are taken (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
        names = "--seconds", defaultValue = "10", description = "Of each run that count (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
        names = "--warm-up", defaultValue = "10", description = "Seconds before them (${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--clients", defaultValue = "1", description = "Processes that append (${DEFAULT-VALUE}).")
    private int clients;

    List<String> contenders()
    {
        final List<String> names = new ArrayList<>();
        if (!isWithoutSynod)
        {
            names.add("synod");
        }
        names.addAll(against);
        if (names.isEmpty())
        {
            throw new ConfigException("--without-synod: name others with --against");
        }
        return names;
    }

    /** A row for a load, with the cluster as these options describe it. */
    Case caseOf(final Load load)
    {
        return new Case(load, isForced(), mtuLength(), FailOver.DEFAULT);
    }

    @Override
    void check()
    {
        super.check();
        if (rounds < 1 || clients < 1 || clients > 64)
        {
            throw new ConfigException("--rounds=" + rounds + " must be >= 1, --clients=" + clients + " in [1, 64]");
        }
    }

    int rounds()
    {
        return rounds;
    }

    int seconds()
    {
        return seconds;
    }

    int warmUpSeconds()
    {
        return warmUpSeconds;
    }

    int clients()
    {
        return clients;
    }

    /**
     * Those that begin with another contender's name are that one's, and those of the load are everybody's. All others
     * are Synod's, whatever is built on it.
     */
    Map<String, String> settingsOf(final String contender)
    {
        final Map<String, String> its = new LinkedHashMap<>();
        settings().forEach((name, value) ->
        {
            final String owner =
                against.stream().filter(each -> name.startsWith(each + ".")).findFirst().orElse("synod");
            if (owner.equals(contender) || SYNODS.contains(contender) && "synod".equals(owner) ||
                name.startsWith("bench."))
            {
                its.put(name, value);
            }
        });
        return its;
    }
}

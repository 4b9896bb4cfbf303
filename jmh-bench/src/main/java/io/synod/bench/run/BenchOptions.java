// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.protocol.ConfigException;

/** What the commands that compare systems take. */
final class BenchOptions extends ClusterOptions
{
    static final int WARM_UP_LIMIT_SECONDS = 60;

    /** The warm-up on systems that do not show what the JIT compilers do. */
    private static final int BLIND_WARM_UP_SECONDS = 10;
    private static final Set<String> SYNODS =
        Set.of("synod", "store", "topic", "numbered-topic", "gateway", "zookeeper-gateway");

    @Option(
        names = "--against", split = ",", paramLabel = "NAME",
        description = "Systems to compare with, in alternating runs: aeron (a plain Aeron round trip, without " +
        "consensus), floor (only datagrams and fsyncs; one command in flight) and store (Synod's key-value " +
            "store). After ./mvnw -Pcontenders -DskipTests package, also aeron-cluster, zookeeper, etcd, jraft, " +
            "gateway (Synod's etcd gateway) and zookeeper-gateway (Synod's ZooKeeper gateway).")
    private List<String> against = List.of();

    @Option(names = "--without-synod", description = "Run only the systems named by --against.")
    private boolean isWithoutSynod;

    @Option(names = "--rounds", defaultValue = "3",
        description = "Runs per system; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
        names = "--seconds", defaultValue = "10", description = "Measured seconds per run (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
        names = "--warm-up",
        description = "A fixed warm-up time in seconds, with a new cluster for each load. By default, the warm-up " +
        "lasts until the JIT compilers are nearly idle and the rate is steady, and loads share a cluster.")
    private Integer warmUpSeconds;

    @Option(
        names = "--warm-up-limit", paramLabel = "SECONDS", defaultValue = "" + WARM_UP_LIMIT_SECONDS,
        description = "Longest wait for the JIT on a new cluster; further loads on it wait a third as long " +
        "(default: ${DEFAULT-VALUE}).")
    private int warmUpLimitSeconds;

    @Option(
        names = "--defaults",
        description = "Measure Synod's default options (fsync, idleMode=backoff) at an Ethernet MTU, without tuned " +
        "JVM flags. bench compare does so without this option.")
    private boolean isDefaults;

    @Option(names = "--clients", defaultValue = "1",
        description = "Number of client processes (default: ${DEFAULT-VALUE}).")
    private int clients;

    /** Whether the command line says which systems to run. */
    boolean namesContenders()
    {
        return isWithoutSynod || !against.isEmpty();
    }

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
            throw new ConfigException("--without-synod: name other systems with --against");
        }
        return names;
    }

    /** A row for a load, with the cluster as these options describe it. */
    Case caseOf(final Load load)
    {
        return caseOf(load, FailOver.DEFAULT);
    }

    Case caseOf(final Load load, final FailOver failOver)
    {
        return caseOf(load, failOver, isDefaults ? Profile.DEFAULT : Profile.CUSTOM);
    }

    Case caseOf(final Load load, final FailOver failOver, final Profile profile)
    {
        final boolean isForced = profile == Profile.CUSTOM ? isForced() :
            profile == Profile.DEFAULT || profile == Profile.CREDENTIALS;
        final int mtuLength = profile.isTuned() ? mtuLength() : mtuLengthOr(Profile.ETHERNET_MTU_LENGTH);
        return new Case(load, isForced, mtuLength, failOver, profile);
    }

    @Override
    void check()
    {
        super.check();
        if (rounds < 1 || clients < 1 || clients > 64)
        {
            throw new ConfigException("--rounds=" + rounds + " must be >= 1, --clients=" + clients + " in [1, 64]");
        }
        if (warmUpLimitSeconds < 1)
        {
            throw new ConfigException("--warm-up-limit=" + warmUpLimitSeconds + " must be >= 1");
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

    /** A fixed time, or {@link Load#UNTIL_WARM}. */
    int warmUpSeconds()
    {
        if (warmUpSeconds != null)
        {
            return warmUpSeconds;
        }
        return CpuTime.isAvailable() ? Load.UNTIL_WARM : BLIND_WARM_UP_SECONDS;
    }

    Duration warmUpLimit()
    {
        return Duration.ofSeconds(warmUpLimitSeconds);
    }

    List<String> jvmOptions(final Profile profile)
    {
        return profile.isTuned() ? jvmOptions() : plainJvmOptions();
    }

    static boolean isSynod(final String contender)
    {
        return SYNODS.contains(contender);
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
            final String owner = Stream.concat(against.stream(), Stream.of(Mark.RIVAL))
                .filter(each -> name.startsWith(each + ".")).findFirst().orElse("synod");
            if (owner.equals(contender) || SYNODS.contains(contender) && "synod".equals(owner) ||
                name.startsWith("bench."))
            {
                its.put(name, value);
            }
        });
        return its;
    }
}

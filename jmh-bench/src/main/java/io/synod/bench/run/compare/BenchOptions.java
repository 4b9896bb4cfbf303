// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.ClusterOptions;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;

/** The options of the commands that compare systems under the same loads. */
final class BenchOptions extends ClusterOptions
{
    /** The default warm-up time if the operating system does not report the CPU time of the JIT compilers. */
    private static final int FIXED_WARM_UP_SECONDS = 10;
    /** The warm-up limit is divided by this after the first load, because the JIT has then compiled most code. */
    private static final int LATER_LOAD_DIVISOR = 3;
    private static final int ROUNDS = 10;
    private static final int ROUNDS_OF_NEW_CLUSTERS = 3;

    @Option(
        names = "--against", split = ",", paramLabel = "NAME",
        description = "Systems to compare with, in alternating turns: aeron (a plain Aeron round trip, without " +
            "consensus), floor (only datagrams and fsyncs; one command in flight), conditional (Synod with a " +
            "subject and a condition on each command) and store (Synod's key-value store). " +
            "After ./mvnw -Pcontenders -DskipTests package, also aeron-cluster, zookeeper, etcd, jraft, " +
            "gateway (Synod's etcd gateway) and zookeeper-gateway (Synod's ZooKeeper gateway), and for topics and " +
            "broadcasts kafka and nats. The embedded rows of bench compare have jgroups and jraft.")
    List<String> against = List.of();

    @Option(
        names = "--older", paramLabel = "DIR",
        description = "A built checkout of another release. Its members and clients run as one more system.")
    Path older;

    @Option(names = "--without-synod", description = "Run only the systems named by --against.")
    boolean isWithoutSynod;

    @Option(
        names = "--rounds",
        description = "Turns per system and load (default: 10, or 3 for a load that kills or suspends members).")
    Integer rounds;

    @Option(names = "--seconds", description = "Measured seconds per turn (default: ${DEFAULT-VALUE}).")
    int seconds = 2;

    @Option(
        names = "--warm-up",
        description = "A fixed warm-up time in seconds, with a new cluster for each load. By default, the warm-up " +
            "lasts until the JIT compilers are nearly idle and the rate is steady, and loads share a cluster.")
    int warmUpSeconds = CpuTime.isAvailable() ? Load.UNTIL_WARM : FIXED_WARM_UP_SECONDS;

    @Option(
        names = "--warm-up-limit", paramLabel = "SECONDS",
        description = "Longest wait for the JIT on a new cluster, or in new processes with subscribers " +
            "(default: ${DEFAULT-VALUE}).")
    int warmUpLimitSeconds = 60;

    @Option(
        names = "--later-warm-up-limit", paramLabel = "SECONDS",
        description = "Longest wait for the JIT before further loads (default: a third of --warm-up-limit).")
    private Integer laterWarmUpLimitSeconds;

    @Option(
        names = "--defaults",
        description = "Measure Synod's default options (fsync, idleMode=backoff) at an Ethernet MTU, without tuned " +
            "JVM flags. bench compare does so without this option.")
    private boolean isDefaults;

    @Option(names = "--clients", description = "Number of client processes (default: ${DEFAULT-VALUE}).")
    int clients = 1;

    @Override
    public void check()
    {
        super.check();
        Scenario.requirePositive("--rounds", Objects.requireNonNullElse(rounds, 1));
        Scenario.requireRange("--clients", clients, 1, 64);
        Scenario.requirePositive("--warm-up-limit", warmUpLimitSeconds);
        Scenario.requirePositive("--later-warm-up-limit", Objects.requireNonNullElse(laterWarmUpLimitSeconds, 1));
        Scenario.require(!isWithoutSynod || !against.isEmpty(), "--without-synod: name other systems with --against");
    }

    int rounds(final Case row)
    {
        return Objects.requireNonNullElse(rounds, row.disturbsMembers() ? ROUNDS_OF_NEW_CLUSTERS : ROUNDS);
    }

    int warmRounds()
    {
        return Objects.requireNonNullElse(rounds, ROUNDS);
    }

    Duration laterWarmUpLimit()
    {
        return laterWarmUpLimitSeconds == null ? Duration.ofSeconds(warmUpLimitSeconds).dividedBy(LATER_LOAD_DIVISOR) :
            Duration.ofSeconds(laterWarmUpLimitSeconds);
    }

    List<String> contenders()
    {
        return isWithoutSynod ? against : Stream.concat(Stream.of("synod"), against.stream()).distinct().toList();
    }

    Load window(final int payload, final int window)
    {
        return new Load(Load.Kind.WINDOW, payload, window, 0, warmUpSeconds, seconds, 0);
    }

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
        return new Case(load,
            profile == Profile.CUSTOM ? isForced : profile == Profile.DEFAULT || profile == Profile.CREDENTIALS,
            mtuLengthOr(profile.isTuned() ? TUNED_MTU_LENGTH : Profile.ETHERNET_MTU_LENGTH), failOver, profile);
    }

    List<String> jvmOptions(final Profile profile)
    {
        return profile.isTuned() ? tunedJvmOptions() : plainJvmOptions();
    }

    void requireNoObstacle(final Build build)
    {
        final Optional<String> obstacle = build.contender().obstacle(settingsOf(build.name()));
        Scenario.require(obstacle.isEmpty(), "--against " + build.name() + ": " + obstacle.orElse(""));
    }

    /** Returns the settings of a profile, overridden by the command line's. */
    Map<String, String> settingsOf(final String contender, final Profile profile) throws IOException
    {
        final Map<String, String> settings =
            new LinkedHashMap<>(Build.isSynod(contender) ? profile.settings() : Map.of());
        if (profile.hasCredentials())
        {
            // Throwaway credentials, the same for all rounds.
            final Path file = Files.createDirectories(out()).resolve("bench.keys");
            if (!Files.exists(file))
            {
                KeyFile.write(file, Keys.create());
            }
            settings.put("keys", file.toString());
        }
        settings.putAll(settingsOf(contender));
        return settings;
    }

    /**
     * Returns the settings that apply to a contender, which is one of the compared systems. A setting with the prefix
     * {@code bench.} applies to all contenders. A setting prefixed with a contender's name applies only to that
     * contender. All other settings apply to Synod and to the contenders built on it.
     */
    Map<String, String> settingsOf(final String contender)
    {
        final Map<String, String> applicable = settings();
        applicable.keySet().removeIf(name ->
        {
            final String owner = Stream
                .concat(against.stream(), Stream.of(Build.RIVAL, Build.EMBEDDED_RIVAL, Build.JRAFT, "kafka", "nats"))
                .filter(each -> name.startsWith(each + ".")).findFirst().orElse("synod");
            return !name.startsWith("bench.") &&
                !("synod".equals(owner) ? Build.isSynod(contender) : owner.equals(contender));
        });
        return applicable;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.floor.Floor;
import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

/** Produces the tables and plots of the README and of docs/reference/performance.md. */
@Command(
    name = "compare",
    description = "Compares throughput, latency, CPU time and failover, first with the default options at an " +
        "Ethernet MTU, then tuned. Without --against, it compares Synod with aeron-cluster (if built), aeron " +
        "and floor.")
final class CompareCommand extends LoadCommand
{
    static final int LONG_PAYLOAD = 1024;
    private static final int WINDOW = 1024;
    private static final int FAIL_OVER_RATE = 1000;
    /** The warm-up of a cluster that only measures failover. Failover time depends on timeouts, not on the JIT. */
    private static final int FAIL_OVER_WARM_UP_SECONDS = 8;
    /**
     * The factor by which a fixed warm-up time is extended for loads with few commands in flight, under which the JIT
     * starts later.
     */
    private static final int SLOWER = 3;

    @Option(
        names = "--sections", split = ",", paramLabel = "NAME",
        description = "What to measure: ${COMPLETION-CANDIDATES} (default: all).")
    private List<Section> sections = List.of(Section.values());

    /** The parts of a comparison, in the order in which they run. Adjacent parts share a cluster if possible. */
    enum Section
    {
        DEFAULT, FAILOVER, EQUAL_FAILOVER, CREDENTIALS, WRITTEN, TUNED, OPENLOOP, TUNED_CREDENTIALS, FAST_FAILOVER;

        @Override
        public String toString()
        {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Override
    List<String> contenders()
    {
        if (!options.against.isEmpty())
        {
            return options.contenders();
        }
        if (options.classPaths().isBuilt(Targets.RIVAL))
        {
            return List.of("synod", Targets.RIVAL, Targets.BARE, Floor.NAME);
        }
        spec.commandLine().getErr()
            .println("Aeron Cluster is left out; build it with ./mvnw -Pcontenders -DskipTests package");
        return List.of("synod", Targets.BARE, Floor.NAME);
    }

    /**
     * Kills only one leader if the failover load can share its cluster with earlier loads. A second kill would have to
     * wait until the first victim has restarted and recovered the gigabytes of journal that those loads wrote.
     */
    @Override
    int kills()
    {
        return options.warmUpSeconds == Load.UNTIL_WARM ? 1 : super.kills();
    }

    @Override
    List<Case> cases()
    {
        return sections.stream().distinct().sorted().flatMap(this::cases).toList();
    }

    private Stream<Case> cases(final Section section)
    {
        final int warmUp = options.warmUpSeconds;
        final boolean isFixed = warmUp != Load.UNTIL_WARM;
        final int longWarmUp = isFixed ? SLOWER * warmUp : warmUp;
        final Load shortOnes = options.window(PAYLOAD, WINDOW);
        final Load longOnes = options.window(LONG_PAYLOAD, WINDOW);
        final Load one = Load.closed(PAYLOAD, longWarmUp, options.seconds);
        final Load killAlone = Load.failOver(PAYLOAD, FAIL_OVER_RATE, isFixed ? warmUp : FAIL_OVER_WARM_UP_SECONDS);
        return switch (section)
        {
            case DEFAULT -> cases(Profile.DEFAULT, shortOnes, longOnes, one);
            case FAILOVER -> cases(Profile.DEFAULT, Load.failOver(PAYLOAD, FAIL_OVER_RATE, warmUp));
            case EQUAL_FAILOVER -> Stream.of(options.caseOf(killAlone, FailOver.EQUAL, Profile.DEFAULT));
            case CREDENTIALS -> cases(Profile.CREDENTIALS, shortOnes, longOnes);
            case WRITTEN -> cases(Profile.WRITTEN, one);
            case TUNED -> cases(Profile.TUNED, shortOnes, longOnes, one);
            case OPENLOOP -> cases(Profile.TUNED, Load.open(PAYLOAD, 20_000, longWarmUp, options.seconds),
                Load.open(PAYLOAD, 100_000, longWarmUp, options.seconds));
            case TUNED_CREDENTIALS -> cases(Profile.TUNED_CREDENTIALS, shortOnes, longOnes);
            case FAST_FAILOVER -> Stream.of(options.caseOf(killAlone, FailOver.FAST, Profile.TUNED));
        };
    }

    private Stream<Case> cases(final Profile profile, final Load... loads)
    {
        return Stream.of(loads).map(load -> options.caseOf(load, FailOver.DEFAULT, profile));
    }
}

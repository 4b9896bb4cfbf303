// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.floor.Floor;
import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

/** The tables and plots of the README and of docs/reference/performance.md. */
@Command(
    name = "compare", mixinStandardHelpOptions = true,
    description = "Compares throughput, latency, CPU time and failover, first with the default options at an " +
    "Ethernet MTU, then tuned. Without --against, it compares Synod with aeron-cluster (if built), aeron and floor.")
final class CompareCommand extends LoadCommand
{
    static final int SHORT = 100;
    static final int LONG = 1024;

    private static final int WINDOW = 1024;
    private static final int FAIL_OVER_SECONDS = 600;
    /** Timeouts decide how long a failover takes, so a cluster that does nothing else need not wait for the JIT. */
    private static final int FAIL_OVER_WARM_UP_SECONDS = 8;
    /** A fixed warm-up is this much longer with few commands in flight, because the JIT then starts later. */
    private static final int SLOWER = 3;

    @Option(
        names = "--sections", split = ",", paramLabel = "NAME",
        description = "What to measure: ${COMPLETION-CANDIDATES} (default: all).")
    private List<Section> sections = List.of(Section.values());

    /** The parts of a comparison, in the order in which they run. Neighbors share a cluster where they can. */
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
    List<String> contenders(final BenchOptions of)
    {
        if (of.namesContenders())
        {
            return of.contenders();
        }
        if (of.classPaths().isBuilt(Mark.RIVAL))
        {
            return List.of("synod", Mark.RIVAL, Targets.BARE, Floor.NAME);
        }
        warn("Aeron Cluster is left out; build it with ./mvnw -Pcontenders -DskipTests package");
        return List.of("synod", Targets.BARE, Floor.NAME);
    }

    /** A member that is killed after the other loads would have gigabytes to recover before the next kill. */
    @Override
    int kills(final BenchOptions of)
    {
        return of.warmUpSeconds() == Load.UNTIL_WARM ? 1 : super.kills(of);
    }

    @Override
    List<Case> cases(final BenchOptions of)
    {
        final List<Case> cases = new ArrayList<>();
        sections.stream().distinct().sorted().forEach(section -> cases.addAll(cases(section, of)));
        return cases;
    }

    private static List<Case> cases(final Section section, final BenchOptions of)
    {
        final int warmUp = of.warmUpSeconds();
        final boolean isFixed = warmUp != Load.UNTIL_WARM;
        final int longWarmUp = isFixed ? SLOWER * warmUp : warmUp;
        final Load shortOnes = new Load(Load.Kind.WINDOW, SHORT, WINDOW, 0, warmUp, of.seconds());
        final Load longOnes = new Load(Load.Kind.WINDOW, LONG, WINDOW, 0, warmUp, of.seconds());
        final Load one = Load.closed(SHORT, longWarmUp, of.seconds());
        final Load killAlone = kill(isFixed ? warmUp : FAIL_OVER_WARM_UP_SECONDS);
        return switch (section)
        {
            case DEFAULT -> cases(of, Profile.DEFAULT, shortOnes, longOnes, one);
            case FAILOVER -> cases(of, Profile.DEFAULT, kill(warmUp));
            case EQUAL_FAILOVER -> List.of(of.caseOf(killAlone, FailOver.EQUAL, Profile.DEFAULT));
            case CREDENTIALS -> cases(of, Profile.CREDENTIALS, shortOnes, longOnes);
            case WRITTEN -> cases(of, Profile.WRITTEN, one);
            case TUNED -> cases(of, Profile.TUNED, shortOnes, longOnes, one);
            case OPENLOOP -> cases(of, Profile.TUNED, open(20_000, longWarmUp, of), open(100_000, longWarmUp, of));
            case TUNED_CREDENTIALS -> cases(of, Profile.TUNED_CREDENTIALS, shortOnes, longOnes);
            case FAST_FAILOVER -> List.of(of.caseOf(killAlone, FailOver.FAST, Profile.TUNED));
        };
    }

    private static List<Case> cases(final BenchOptions of, final Profile profile, final Load... loads)
    {
        return Stream.of(loads).map(load -> of.caseOf(load, FailOver.DEFAULT, profile)).toList();
    }

    private static Load open(final double rate, final int warmUpSeconds, final BenchOptions of)
    {
        return new Load(Load.Kind.OPEN, SHORT, Load.MAX_WINDOW, rate, warmUpSeconds, of.seconds());
    }

    private static Load kill(final int warmUpSeconds)
    {
        return new Load(Load.Kind.FAIL_OVER, SHORT, Load.MAX_WINDOW, 1000, warmUpSeconds, FAIL_OVER_SECONDS);
    }
}

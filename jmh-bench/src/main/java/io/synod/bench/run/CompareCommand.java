// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.Collections;
import java.util.Comparator;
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
    description = "Compares throughput, latency, delivery to subscribers, CPU time and failover, first with the " +
        "default options at an Ethernet MTU, then tuned. Without --against, it compares Synod with aeron and floor, " +
        "and with aeron-cluster, kafka and nats if they are built. If the section broadcast is selected, kafka and " +
        "nats run only that.")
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

    @Option(
        names = "--subscribers", split = ",", paramLabel = "COUNT[/PROCESSES]", defaultValue = "0,1,10,100,10/3,100/3",
        description = "The subscribers of the section broadcast, in one process or spread over several. 0 runs only " +
            "at the lowest rate (default: ${DEFAULT-VALUE}).")
    private List<String> audiences;

    @Option(
        names = "--broadcast-rates", split = ",", paramLabel = "RATE",
        description = "Commands per second in the section broadcast (default: 1000,20000).")
    private List<Integer> rates = List.of(1000, 20_000);

    @Option(names = "--no-replay", description = "Leave the replay out of the section broadcast.")
    private boolean skipsReplay;

    /** The parts of a comparison, in the order in which they run. Adjacent parts share a cluster if possible. */
    enum Section
    {
        DEFAULT, BROADCAST, FAILOVER, EQUAL_FAILOVER, CREDENTIALS, WRITTEN, TUNED, OPENLOOP, TUNED_CREDENTIALS,
        FAST_FAILOVER;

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
        final Stream<String> peers = sections.contains(Section.BROADCAST) ?
            Stream.of(Targets.RIVAL, "kafka", "nats") : Stream.of(Targets.RIVAL);
        return Stream.of(Stream.of("synod"), peers.filter(this::checkAvailable), Stream.of(Targets.BARE, Floor.NAME))
            .flatMap(each -> each).toList();
    }

    private boolean checkAvailable(final String name)
    {
        if (!options.classPaths().isBuilt(name))
        {
            return leaveOut(Build.title(name), "build it with ./mvnw -Pcontenders -DskipTests package");
        }
        return options.classPaths().load(name).obstacle(options.settingsOf(name))
            .map(obstacle -> leaveOut(Build.title(name), obstacle)).orElse(true);
    }

    private boolean leaveOut(final String part, final String remedy)
    {
        spec.commandLine().getErr().println(part + " is left out; " + remedy);
        return false;
    }

    /** Kills only one leader per turn by default, because a comparison has three sections of failovers. */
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
            case BROADCAST -> broadcasts(longWarmUp);
            case FAILOVER -> cases(Profile.DEFAULT, killAlone);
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

    /**
     * The order shortens the warm-ups. The replay comes first, because its commands are appended at full rate. The
     * highest rate and the most processes follow, so that all JVMs are warm for the other cases.
     */
    private Stream<Case> broadcasts(final int longWarmUp)
    {
        if (options.clients > 1)
        {
            leaveOut("The section broadcast", "it needs --clients 1");
            return Stream.of();
        }
        final List<Audience> all = audiences.stream().map(Audience::parse).distinct()
            .sorted(Comparator.comparing(Audience::processes).reversed().thenComparing(Audience::subscribers)).toList();
        final Load backlog = new Load(Load.Kind.WINDOW, PAYLOAD, WINDOW, 0, options.warmUpSeconds, 1, 0);
        final Stream<Case> live = rates.stream().distinct().sorted(Comparator.reverseOrder()).flatMap(rate ->
            all.stream().filter(audience -> audience.isLive() || rate.equals(Collections.min(rates)))
                .map(audience -> broadcast(Load.paced(PAYLOAD, rate, longWarmUp, options.seconds), audience)));
        return skipsReplay ? live : Stream.concat(Stream.of(broadcast(backlog, Audience.REPLAY)), live);
    }

    private Case broadcast(final Load load, final Audience audience)
    {
        return options.caseOf(load, FailOver.DEFAULT, Profile.DEFAULT).with(audience);
    }

    private Stream<Case> cases(final Profile profile, final Load... loads)
    {
        return Stream.of(loads).map(load -> options.caseOf(load, FailOver.DEFAULT, profile));
    }
}

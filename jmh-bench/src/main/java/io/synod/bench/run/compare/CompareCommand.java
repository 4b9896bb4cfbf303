// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import io.synod.bench.floor.Floor;
import io.synod.bench.load.Load;
import io.synod.bench.run.compare.RangeRow.Setup;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.JvmFlags;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.synod.EmbeddedSynod;
import io.synod.bench.system.ClusterSetup.FailOver;

/** Produces the tables and plots of the README and of docs/reference/performance.md. */
@Command(
    name = "compare",
    description = "Compares throughput, latency, delivery to subscribers, CPU time and failover, first with the " +
        "default options at an Ethernet MTU, then tuned. Without --against, it compares Synod with aeron and floor, " +
        "and with aeron-cluster, kafka and nats if they are built. If the section broadcast is selected, kafka and " +
        "nats run only that. The section range measures latency against load, warm and cold, with embedded " +
        "members (compared with jgroups and jraft) and with a remote client. All systems get the same JVM flags.")
public final class CompareCommand extends LoadCommand
{
    public static final int LONG_PAYLOAD = 1024;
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

    @Option(
        names = "--flags", paramLabel = "NAME",
        description = "The JVM flags of all systems: default, or synod for those of the synod script (default: " +
            "default in the section range, and synod in the others).")
    private JvmFlags flags;

    @Option(
        names = "--windows", split = ",", paramLabel = "COUNT",
        description = "The commands in flight that each system tries at full load, per client. It is measured with " +
            "its best (default: 256,1024,4096,16384).")
    private List<Integer> windows = List.of(256, WINDOW, 4096, 16_384);

    @Mixin
    private RangeOptions range = new RangeOptions();

    @Option(
        names = "--quick",
        description = "About a minute of the embedded bus, for profiling. Changes the defaults to --rows " +
            "written-300-warm --rounds 3 --warm-up-limit 20.")
    private boolean isQuick;

    /** The parts of a comparison, in the order in which they run. Adjacent parts share a cluster if possible. */
    enum Section
    {
        DEFAULT, BROADCAST, FAILOVER, EQUAL_FAILOVER, CREDENTIALS, WRITTEN, TUNED, OPENLOOP, TUNED_CREDENTIALS,
        FAST_FAILOVER, RANGE;

        @Override
        public String toString()
        {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Override
    protected void run() throws Exception
    {
        if (isQuick)
        {
            range.selectors = unlessGiven("--rows", range.selectors, List.of("written-300-warm"));
            options.rounds = unlessGiven("--rounds", options.rounds, 3);
            options.warmUpLimitSeconds = unlessGiven("--warm-up-limit", options.warmUpLimitSeconds, 20);
        }
        if (isQuick || isGiven("--rows"))
        {
            sections = unlessGiven("--sections", sections, List.of(Section.RANGE));
        }
        options.check();
        windows.forEach(window -> requireRange("--windows", window, 2, Load.MAX_WINDOW));
        require(flags != JvmFlags.SYNOD || JvmFlags.file() != null, "--flags synod: run this through ./synod bench");
        final RangeComparison comparison = new RangeComparison(this, options, range, rangeBuilds());
        final boolean hasServers = sections.stream().anyMatch(section -> section != Section.RANGE) &&
            !options.contenders().stream().allMatch(Build.EMBEDDED_RIVAL::equals);
        require(hasServers || !comparison.isEmpty(), "--against: no system runs any of these --sections and --rows; " +
            "jgroups runs only embedded rows, and only jraft and Synod run those too");
        if (hasServers)
        {
            super.run();
        }
        if (!comparison.isEmpty())
        {
            comparison.run();
        }
    }

    private <T> T unlessGiven(final String option, final T given, final T otherwise)
    {
        return isGiven(option) ? given : otherwise;
    }

    private boolean isGiven(final String option)
    {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** The systems of each setup that the section range measures. */
    private Map<Setup, List<Build>> rangeBuilds()
    {
        final Map<Setup, List<Build>> builds = new EnumMap<>(Setup.class);
        range.rows().stream().filter(row -> sections.contains(Section.RANGE))
            .forEach(row -> builds.computeIfAbsent(row.setup(), this::rangeBuilds));
        return builds;
    }

    private List<Build> rangeBuilds(final Setup setup)
    {
        final List<Build> builds = new ArrayList<>();
        if (options.contenders().contains("synod"))
        {
            builds.addAll(
                options.classPaths().builds(List.of(setup.isEmbedded() ? EmbeddedSynod.NAME : "synod"), options.older));
        }
        final Stream<String> peers = !options.against.isEmpty() ? options.against.stream().distinct() :
            setup.peers().stream().filter(name -> Floor.NAME.equals(name) || checkAvailable(name));
        peers.filter(name -> !"synod".equals(name) && !EmbeddedSynod.NAME.equals(name))
            .map(options.classPaths()::build).filter(build -> setup.suits(build.contender())).forEach(builds::add);
        builds.forEach(options::requireNoObstacle);
        return builds.stream().map(Objects.requireNonNullElse(flags, JvmFlags.DEFAULT)::applyTo).toList();
    }

    @Override
    List<Build> builds()
    {
        return super.builds().stream().map(Objects.requireNonNullElse(flags, JvmFlags.SYNOD)::applyTo).toList();
    }

    @Override
    List<String> contenders()
    {
        if (!options.against.isEmpty())
        {
            return options.contenders().stream().filter(name -> !Build.EMBEDDED_RIVAL.equals(name)).toList();
        }
        final Stream<String> peers = sections.contains(Section.BROADCAST) ?
            Stream.of(Build.RIVAL, "kafka", "nats") : Stream.of(Build.RIVAL);
        return Stream.of(Stream.of("synod"), peers.filter(this::checkAvailable), Stream.of(Build.BARE, Floor.NAME))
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
            case RANGE -> Stream.of();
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
        return Stream.of(loads).map(load -> options.caseOf(load, FailOver.DEFAULT, profile))
            .map(row -> row.load().window() == WINDOW ? row.withBestOf(windows) : row);
    }
}

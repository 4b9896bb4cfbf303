// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.compare.BusRun.Sample;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.JvmFlags;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.run.harness.WarmUp;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;
import io.synod.bench.system.EmbeddedContender;
import io.synod.member.Release;

import static io.synod.bench.run.harness.Text.format;

/**
 * The section {@code embedded} of {@code synod bench compare}. The systems first take turns on warm clusters, and then
 * on a new cluster for each turn. A system with other JVM flags is one more system in the same turns.
 */
final class BusComparison
{
    private static final Duration LEAD_IN = Duration.ofMillis(250);
    /** In the first turn, the JIT recompiles what the first rest has changed. */
    private static final Duration LONG_LEAD_IN = Duration.ofSeconds(2);
    /** The window of the warm-up, before the best one is known. */
    private static final int WARM_UP_WINDOW = 1024;
    private static final WarmUp NO_WARM_UP = new WarmUp(0, false, Double.NaN);

    private final Scenario command;
    private final BenchOptions options;
    private final List<Integer> windows;
    private final List<Entry> entries = new ArrayList<>();
    private final Turns turns = new Turns();
    private final BusReport report = new BusReport();
    private int clusters;

    /** A system with one choice of flags. */
    private static final class Entry
    {
        final Build build;
        final JvmFlags flags;
        /** Has no window for a case whose warm-up has failed. */
        final Map<BusCase, Integer> windows = new EnumMap<>(BusCase.class);
        /** Null while there is no cluster. */
        BusRun run;
        WarmUp warmUp;

        Entry(final Build build, final JvmFlags flags)
        {
            this.build = flags.applyTo(build);
            this.flags = flags;
        }

        String title()
        {
            return Build.title(build.name()) + ", " + flags.label;
        }
    }

    private interface Step<T>
    {
        T take() throws IOException;
    }

    BusComparison(
        final Scenario command, final BenchOptions options, final List<Build> builds, final List<JvmFlags> flags,
        final List<Integer> windows)
    {
        this.command = command;
        this.options = options;
        this.windows = windows;
        flags.forEach(each -> builds.forEach(build -> entries.add(new Entry(build, each))));
    }

    /** Measures the cases. {@code starts} is the number of rounds with new clusters. */
    void run(final List<BusCase> cases, final int starts) throws Exception
    {
        try
        {
            for (final boolean isForced : List.of(false, true))
            {
                final List<BusCase> group = cases.stream().filter(row -> row.isForced() == isForced).toList();
                for (final BusCase row : group)
                {
                    measureWarm(row);
                }
                entries.forEach(this::retire);
                for (final BusCase row : group)
                {
                    measureFirstSeconds(row, starts);
                }
            }
        }
        finally
        {
            entries.forEach(BusComparison::abandon);
            command.print("\n" + write() + "written to " + out());
        }
    }

    private void measureWarm(final BusCase row) throws Exception
    {
        for (final Entry entry : entries)
        {
            attempt(entry, row, () -> warmUp(entry, row)).ifPresent(window -> entry.windows.put(row, window));
        }
        turns.alternate(entries, Entry::title, options.warmRounds(), (entry, round) -> entry.run == null ?
            Optional.empty() : turn(entry, row, BusReport.WARM, () -> warmTurn(entry, row, round)), this::record);
    }

    /** Returns the window for the turns. */
    private int warmUp(final Entry entry, final BusCase row) throws IOException
    {
        final Contender contender = entry.build.contender();
        if (entry.run != null &&
            !contender.settings(entry.run.cluster().setup).equals(contender.settings(nextSetup(entry, row))))
        {
            retire(entry);
        }
        final boolean isNew = entry.run == null;
        final BusRun run = wake(entry, row);
        if (isNew && !row.isFullLoad())
        {
            // With one message in flight, the JIT would need minutes.
            warmUp(run, WARM_UP_WINDOW, Duration.ofSeconds(options.warmUpLimitSeconds));
        }
        entry.warmUp = row.isFullLoad() ?
            warmUp(run, windows.size() == 1 ? windows.get(0) : WARM_UP_WINDOW,
                Duration.ofSeconds(options.warmUpLimitSeconds)) :
            warmUp(run, 1, options.laterWarmUpLimit());
        final int window = !row.isFullLoad() ? 1 : BestWindow.of(windows,
            each -> run.measure(0, each, LEAD_IN, Duration.ofSeconds(BestWindow.SECONDS), NO_WARM_UP).rate());
        command.print(entry.title() + ", " + row.describe() + ": window " + window);
        rest(entry, row);
        return window;
    }

    private WarmUp warmUp(final BusRun run, final int window, final Duration limit)
    {
        if (options.warmUpSeconds != Load.UNTIL_WARM)
        {
            run.measure(0, window, Duration.ZERO, Duration.ofSeconds(options.warmUpSeconds), NO_WARM_UP);
            return new WarmUp(options.warmUpSeconds, false, Double.NaN);
        }
        run.start(window);
        final WarmUp warmUp = run.awaitWarm(limit);
        run.stop();
        return warmUp;
    }

    private Sample warmTurn(final Entry entry, final BusCase row, final int round) throws IOException
    {
        final BusRun run = wake(entry, row);
        final Duration leadIn = round == 1 || run.cluster().rest.isDisruptive() ? LONG_LEAD_IN : LEAD_IN;
        final Sample sample =
            run.measure(round, entry.windows.get(row), leadIn, Duration.ofSeconds(options.seconds), entry.warmUp);
        rest(entry, row);
        return sample;
    }

    private void measureFirstSeconds(final BusCase row, final int rounds) throws Exception
    {
        final int seconds = Math.min(WarmUp.FIRST_SECONDS, options.warmUpLimitSeconds);
        turns.alternate(entries.stream().filter(entry -> entry.windows.containsKey(row)).toList(), Entry::title, rounds,
            (entry, round) -> turn(entry, row, "first " + seconds + " s", () ->
            {
                final Sample sample = wake(entry, row)
                    .measure(round, entry.windows.get(row), Duration.ZERO, Duration.ofSeconds(seconds), NO_WARM_UP);
                retire(entry);
                return sample.withoutCompilers();
            }), this::record);
    }

    private record Measured(BusReport.Key key, Sample sample) implements Turns.Outcome
    {
        @Override
        public int round()
        {
            return sample.round();
        }

        @Override
        public double stolen()
        {
            return sample.stolen();
        }
    }

    private Optional<Measured> turn(final Entry entry, final BusCase row, final String period, final Step<Sample> step)
        throws IOException
    {
        final BusReport.Key key = new BusReport.Key(row, period, entry.flags, entry.build.name());
        return attempt(entry, row, step).map(sample ->
        {
            command.print(format("round %d %s: %,.0f/s  p50 %.0f  p99 %.0f us  %.2f CPU us each; %s", sample.round(),
                key.describe(), sample.rate(), sample.p50Micros(), sample.p99Micros(), sample.cpuMicros(),
                sample.conditions().describe()));
            return new Measured(key, sample);
        });
    }

    /** Any failure fails the command, because it may be a lost or reordered message. */
    private <T> Optional<T> attempt(final Entry entry, final BusCase row, final Step<T> step) throws IOException
    {
        try
        {
            return Optional.of(step.take());
        }
        catch (final RunFailure failure)
        {
            abandon(entry);
            command.exitCode = 1;
            final String line = "FAILED: " + entry.title() + ", " + row.describe() + ": " + failure.getMessage();
            report.notes.add(line);
            command.print(line);
            return Optional.empty();
        }
    }

    private void record(final Measured measured) throws IOException
    {
        report.add(measured.key, measured.sample);
        write();
    }

    private Path out()
    {
        return options.out().resolve("embedded");
    }

    private String write() throws IOException
    {
        return report.write(out(), format("Synod %s; %s. %d processes, each of which sends messages of 100 " +
            "bytes and receives all. A ratio is the geometric mean of the rounds' ratios, with its 95%% confidence " +
            "interval.\n\n`%s`\n", Release.NAME, Scenario.machine(), options.members, command.command()), turns);
    }

    private BusRun wake(final Entry entry, final BusCase row)
    {
        if (entry.run == null)
        {
            final ClusterSetup setup = nextSetup(entry, row);
            clusters++;
            report.notes.add(Build.title(entry.build.name()) + ": " + entry.build.contender().settings(setup));
            report.notes.add(entry.title() + ": " + entry.build.describeFlags(options.jvm));
            entry.run = new BusRun(Cluster.launch(entry.build, setup, options.jvm));
        }
        entry.run.cluster().rest.end();
        return entry.run;
    }

    private ClusterSetup nextSetup(final Entry entry, final BusCase row)
    {
        final Map<String, String> settings = options.settingsOf(entry.build.contender().name());
        if (!row.isFullLoad())
        {
            settings.put(EmbeddedContender.ONE_IN_FLIGHT, "true");
        }
        return new ClusterSetup(options.members, Cluster.findPorts(options.members),
            out().resolve("run-" + (clusters + 1)), row.isForced(),
            options.mtuLengthOr(Profile.ETHERNET_MTU_LENGTH), FailOver.DEFAULT, settings);
    }

    private void rest(final Entry entry, final BusCase row) throws IOException
    {
        if (entries.size() > 1)
        {
            if (row == BusCase.FSYNC && Build.isSynod(entry.build.contender().name()))
            {
                entry.run.cluster().rest.awaitJournals();
            }
            entry.run.cluster().rest.begin();
        }
    }

    private void retire(final Entry entry)
    {
        if (entry.run != null)
        {
            final Cluster cluster = entry.run.cluster();
            cluster.rest.describe().ifPresent(line -> report.notes.add(entry.flags.label + ": " + line));
            abandon(entry);
            cluster.deleteFiles();
        }
    }

    /** Stops the cluster, and keeps the output of its processes. */
    private static void abandon(final Entry entry)
    {
        if (entry.run != null)
        {
            entry.run.cluster().close();
            entry.run = null;
        }
    }
}

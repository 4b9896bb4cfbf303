// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunFailure;
import io.synod.bench.run.compare.RangeRow.Period;
import io.synod.bench.run.compare.RangeRow.Setup;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Turns;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;
import io.synod.bench.system.EmbeddedContender;
import io.synod.member.Release;

import static io.synod.bench.run.harness.Text.format;

/**
 * The section {@code range} of {@code synod bench compare}: latency against load, embedded and remote, warm and cold.
 * In each row, the systems take turns. Synod with credentials is one more system in the same turns.
 */
final class RangeComparison
{
    private final Scenario command;
    private final BenchOptions options;
    private final RangeOptions range;
    private final Map<Setup, List<Entry>> entries = new LinkedHashMap<>();
    private final List<RangeRow> rows;
    private final Turns turns = new Turns();
    private final RangeReport report;
    private int clusters;

    /** A system in one setup. */
    private static final class Entry
    {
        final Build build;
        final Profile profile;
        /** Both are null while there is no cluster. */
        Cluster cluster;
        RangeRun run;

        Entry(final Build build, final Profile profile)
        {
            this.build = build;
            this.profile = profile;
        }

        boolean isSynod()
        {
            return Build.isSynod(build.contender().name());
        }

        /** Whether this is a release of Synod's plain log, and not something that is built on it. */
        boolean isRelease()
        {
            return "Synod".equals(Build.title(build.contender().name()));
        }

        String title()
        {
            return Build.title(build.name()) + (profile.hasCredentials() ? RangeReport.WITH_CREDENTIALS : "");
        }
    }

    private interface Step<T>
    {
        T take() throws IOException;
    }

    RangeComparison(
        final Scenario command, final BenchOptions options, final RangeOptions range,
        final Map<Setup, List<Build>> builds)
    {
        this.command = command;
        this.options = options;
        this.range = range;
        builds.forEach((setup, systems) ->
        {
            final List<Entry> all = new ArrayList<>();
            systems.forEach(build -> all.add(new Entry(build, Profile.DEFAULT)));
            all.addAll(all.stream().filter(Entry::isRelease).map(each -> new Entry(each.build, Profile.CREDENTIALS))
                .toList());
            entries.put(setup, all);
        });
        rows = range.rows().stream().filter(row -> !entriesOf(row).isEmpty()).toList();
        report = new RangeReport(all().stream().filter(each -> each.isRelease() && !each.profile.hasCredentials())
            .map(Entry::title).distinct().toList(), rows);
    }

    boolean isEmpty()
    {
        return rows.isEmpty();
    }

    private List<Entry> all()
    {
        return entries.values().stream().flatMap(List::stream).toList();
    }

    private List<Entry> entriesOf(final RangeRow row)
    {
        return entries.getOrDefault(row.setup(), List.of()).stream()
            .filter(entry -> !entry.profile.hasCredentials() || range.hasCredentials(row))
            .filter(entry -> entry.isRelease() || !row.kind().isOnlyForSynod())
            .filter(entry -> row.inFlight() == 1 || !entry.build.contender().takesOneAtATime()).toList();
    }

    void run() throws Exception
    {
        try
        {
            for (final RangeRow row : rows)
            {
                final List<Entry> systems = entriesOf(row);
                all().stream().filter(entry -> row.period() == Period.COLD || !systems.contains(entry))
                    .forEach(this::retire);
                measure(row, systems);
            }
            all().forEach(this::retire);
        }
        finally
        {
            all().forEach(RangeComparison::abandon);
            command.print("\n" + write() + "written to " + out());
            report.writePlots(out());
        }
    }

    private void measure(final RangeRow row, final List<Entry> systems) throws Exception
    {
        final boolean isWarm = row.period() == Period.WARM;
        for (final Entry entry : isWarm ? systems : List.<Entry>of())
        {
            attempt(entry, row, () -> warmUp(entry, row));
        }
        turns.alternate(systems, Entry::title, isWarm ? options.warmRounds() : range.starts,
            (entry, round) -> isWarm && entry.cluster == null ? Optional.empty() :
                attempt(entry, row, () -> turn(entry, row, round)),
            measured ->
            {
                report.add(row, measured.system, measured.sample);
                write();
            });
    }

    private Entry warmUp(final Entry entry, final RangeRow row) throws IOException
    {
        final Contender contender = entry.build.contender();
        if (entry.cluster != null &&
            !contender.settings(entry.cluster.setup).equals(contender.settings(nextSetup(entry, row))))
        {
            retire(entry);
        }
        wake(entry, row).warmUp(row, options);
        rest(entry, row);
        return entry;
    }

    private record Measured(String system, Sample sample) implements Turns.Outcome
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

    private Measured turn(final Entry entry, final RangeRow row, final int round) throws IOException
    {
        final Sample sample;
        if (row.period() == Period.WARM)
        {
            sample = wake(entry, row).turn(row, round, options.seconds);
            rest(entry, row);
        }
        else
        {
            sample = wake(entry, row).turn(row, round, range.coldSeconds).asCold();
            retire(entry);
        }
        command.print("round " + round + " " + row + ", " + entry.title() + ": " + sample.describe());
        return new Measured(entry.title(), sample);
    }

    /** Any failure fails the command, because it may be a lost or reordered message. */
    private <T> Optional<T> attempt(final Entry entry, final RangeRow row, final Step<T> step) throws IOException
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

    private Path out()
    {
        return options.out().resolve("range");
    }

    private String write() throws IOException
    {
        return report.write(out(), format("Synod %s; %s. %d members, and messages of 100 bytes. A warm turn has %d " +
            "s, and a cold turn %d s. A ratio is the geometric mean of the rounds' ratios, with its 95%% confidence " +
            "interval.\n\n`%s`\n", Release.NAME, Scenario.machine(), options.members, options.seconds,
            range.coldSeconds, command.command()), turns);
    }

    private RangeRun wake(final Entry entry, final RangeRow row) throws IOException
    {
        if (entry.cluster == null)
        {
            final ClusterSetup setup = nextSetup(entry, row);
            clusters++;
            report.notes.add(row.setup().title + ", " + entry.title() + ": " + entry.build.contender().settings(setup));
            report.notes.add("JVM flags of " + entry.title() + ": " + entry.build.describeFlags(options.jvm));
            entry.cluster = Cluster.launch(entry.build, setup, options.jvm);
            entry.run = row.setup().isEmbedded() ? new BusRun(entry.cluster) :
                new RemoteRun(entry.cluster, new ClusterRun.Limits(
                    Duration.ofSeconds(options.warmUpLimitSeconds), options.laterWarmUpLimit(), 0, 0));
        }
        entry.cluster.rest.end();
        return entry.run;
    }

    private ClusterSetup nextSetup(final Entry entry, final RangeRow row) throws IOException
    {
        final Map<String, String> settings = options.settingsOf(entry.build.contender().name(), entry.profile);
        if (row.setup().isEmbedded())
        {
            settings.put(EmbeddedContender.IN_FLIGHT, Integer.toString(row.inFlight()));
        }
        return new ClusterSetup(options.members, Cluster.findPorts(options.members + 1),
            out().resolve("run-" + (clusters + 1)), row.setup() != Setup.WRITTEN,
            options.mtuLengthOr(Profile.ETHERNET_MTU_LENGTH), FailOver.DEFAULT, settings);
    }

    private void rest(final Entry entry, final RangeRow row) throws IOException
    {
        if (entriesOf(row).size() > 1)
        {
            if (entry.isSynod() && entry.cluster.setup.isForced() && row.inFlight() >= Load.WARM_WINDOW)
            {
                entry.cluster.rest.awaitJournals();
            }
            entry.cluster.rest.begin();
        }
    }

    private void retire(final Entry entry)
    {
        final Cluster cluster = entry.cluster;
        if (cluster != null)
        {
            cluster.rest.describe().ifPresent(line -> report.notes.add(entry.title() + ": " + line));
            abandon(entry);
            cluster.deleteFiles();
        }
    }

    /** Stops the cluster, and keeps the output of its processes. */
    private static void abandon(final Entry entry)
    {
        if (entry.cluster != null)
        {
            entry.cluster.close();
            entry.cluster = null;
            entry.run = null;
        }
    }
}

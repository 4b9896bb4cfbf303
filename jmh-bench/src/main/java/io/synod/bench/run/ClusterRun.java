// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

import io.synod.bench.aeron.OneThreadDriver;
import io.synod.bench.load.Load;
import io.synod.bench.load.Orders;
import io.synod.bench.load.RunSpec;
import io.synod.bench.pause.CpuTime;
import io.synod.bench.pause.MachinePauses;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.system.Contender;

/** Starts the members and clients of one run as processes, lets them run, and collects what they measured. */
final class ClusterRun implements AutoCloseable
{
    private static final Duration FAIL_OVER_LIMIT = Duration.ofSeconds(90);
    /** The time for a restarted member to find the others and catch up. */
    private static final Duration RETURN_TIME = Duration.ofSeconds(4);
    private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(BenchOptions.WARM_UP_LIMIT_SECONDS);
    /** A cluster that has run another load is mostly compiled, and gets this fraction of the warm-up limit. */
    private static final int LATER_LOAD_DIVISOR = 3;

    private final RunSpec spec;
    private final Path directory;
    private final Processes processes;
    private List<Child> clients = List.of();

    /** A run that has not begun. The spec names the contender; its directory exists, and is empty. */
    ClusterRun(
        final RunSpec spec, final Contender contender, final List<String> jvmOptions, final String classPath)
    {
        this.spec = spec;
        directory = spec.setup().directory();
        processes = new Processes(spec, contender, jvmOptions, classPath);
    }

    /** Runs it with clients that each have the same load. */
    Result run(final int clientCount, final int round)
    {
        return run(clientCount, round, WARM_UP_LIMIT, FailOverCommand.KILLS);
    }

    /** The same with a limit for {@link Load#UNTIL_WARM}, and the number of leaders that a failover load kills. */
    Result run(final int clientCount, final int round, final Duration warmUpLimit, final int kills)
    {
        processes.startMembers();
        clients = processes.startClients(clientCount);
        askOnce();
        final Load load = spec.load();
        final boolean startsWide = load.window() < Load.WARM_WINDOW;
        return measure(load, round, load.waitsUntilWarm() && load.kind() == Load.Kind.WINDOW && !startsWide ?
            WarmUp.awaitFirst(processes, clients, warmUpLimit) : warmUp(load, startsWide, warmUpLimit), kills);
    }

    /** Runs another load on the same processes. No earlier load may have lost commands or killed members. */
    Result runNext(final Load load, final int round, final Duration warmUpLimit, final int kills)
    {
        clients.forEach(client -> client.tell(Orders.next(load)));
        return measure(load, round, warmUp(load, false, warmUpLimit.dividedBy(LATER_LOAD_DIVISOR)), kills);
    }

    /** Calls each probe once before the measurement, because the first call spends about 100 ms loading classes. */
    private void askOnce()
    {
        processes.membersCpuNs();
        processes.membersAllocated();
        processes.compilersNs();
        cpuTimes();
        StolenTime.start().share();
        MachinePauses.start().close();
    }

    private WarmUp warmUp(final Load load, final boolean startsWide, final Duration limit)
    {
        return load.waitsUntilWarm() ? WarmUp.await(processes, clients, startsWide, limit) : WarmUp.fixed(load);
    }

    private Result measure(final Load load, final int round, final WarmUp warmUp, final int kills)
    {
        final Duration limit = Duration.ofSeconds(60 + (long)warmUp.seconds() + load.seconds());
        clients.forEach(client -> client.await("BEGIN", limit));
        return load.kind() == Load.Kind.FAIL_OVER ?
            measureFailOver(load, round, warmUp, kills, limit) : measureLoad(load, round, warmUp, limit);
    }

    private Result measureLoad(final Load load, final int round, final WarmUp warmUp, final Duration limit)
    {
        final long cpuBeforeNs = processes.membersCpuNs();
        final List<CpuTime> before = cpuTimes();
        final StolenTime machine = StolenTime.start();
        final long compilersBeforeNs = processes.compilersNs();
        final long[] allocatedBefore = processes.membersAllocated();
        final long pauseNs = awaitEnd(load, limit);
        final List<CpuTime> after = cpuTimes();
        final double stolen = machine.share();
        final double others = machine.shareOfOthers(userNs(after) - userNs(before));
        final long cpuNs = processes.membersCpuNs() - cpuBeforeNs;
        final double compiling = Math.max(0, processes.compilersNs() - compilersBeforeNs) / 1e9 / load.seconds();
        final long[] allocated = processes.membersAllocated();
        final List<Properties> figures = awaitFigures(limit);

        final int leader = processes.awaitLeader();
        final List<ProcessUse> uses = new ArrayList<>();
        for (int i = 0; i < after.size(); i++)
        {
            final CpuTime cpu = after.get(i).minus(before.get(i));
            final ProcessUse.Role role = i == leader ? ProcessUse.Role.LEADER : ProcessUse.Role.FOLLOWER;
            uses.add(i < allocated.length ?
                new ProcessUse(role, cpu, allocated[i] - allocatedBefore[i]) :
                new ProcessUse(ProcessUse.Role.CLIENT, cpu, number(figures.get(i - allocated.length), "allocated")));
        }
        uses.sort(Comparator.comparing(ProcessUse::role));
        final double rateSpread =
            figures.stream().mapToDouble(each -> Double.parseDouble(each.getProperty("rateSpread"))).max().orElse(0);
        final Conditions conditions = new Conditions(warmUp, stolen, others, compiling, rateSpread);
        return collect(load, round, figures, pauseNs, conditions, cpuNs, uses, List.of());
    }

    /** Members first, then clients. */
    private List<CpuTime> cpuTimes()
    {
        return Stream.concat(processes.members().stream(), clients.stream()).map(Child::userAndSystemTime).toList();
    }

    private static long userNs(final List<CpuTime> times)
    {
        return times.stream().mapToLong(CpuTime::userNs).sum();
    }

    /** Waits until the measurement ends, and returns the machine's longest pause during it. */
    private long awaitEnd(final Load load, final Duration limit)
    {
        final List<Child> stopped = new ArrayList<>();
        try (MachinePauses pauses = MachinePauses.start())
        {
            stopped.addAll(stopFollowers(load.stopped()));
            clients.forEach(client -> client.await("END", limit));
            return pauses.longestNs();
        }
        finally
        {
            stopped.forEach(Child::resume);
        }
    }

    private List<Child> stopFollowers(final int count)
    {
        if (count == 0)
        {
            return List.of();
        }
        final Child leader = processes.members().get(processes.awaitLeader());
        final List<Child> stopped =
            processes.members().stream().filter(member -> member != leader).limit(count).toList();
        stopped.forEach(Child::pause);
        return stopped;
    }

    /** A killed leader is started again, and has time to come back, before the next one is killed. */
    private Result measureFailOver(
        final Load load, final int round, final WarmUp warmUp, final int kills, final Duration limit)
    {
        final Child client = clients.get(0);
        final List<Long> recoveriesNs = new ArrayList<>();
        final StolenTime machine = StolenTime.start();
        try (MachinePauses pauses = MachinePauses.start())
        {
            while (recoveriesNs.size() < kills)
            {
                final int leader = processes.awaitLeader();
                processes.members().get(leader).kill();
                client.tell("KILLED " + System.nanoTime());
                final String answer = client.await("RECOVERED ", FAIL_OVER_LIMIT);
                recoveriesNs.add(Long.parseLong(answer.substring(answer.indexOf(' ') + 1)));
                if (recoveriesNs.size() < kills)
                {
                    processes.startAgain(leader).await("RUNNING", Processes.START_LIMIT);
                    client.letRun(RETURN_TIME);
                }
            }
            clients.forEach(each -> each.tell("STOP"));
            final Conditions conditions = new Conditions(warmUp, machine.share(), 0, 0, 0);
            return collect(
                load, round, awaitFigures(limit), pauses.longestNs(), conditions, 0, List.of(), recoveriesNs);
        }
    }

    private List<Properties> awaitFigures(final Duration limit)
    {
        clients.forEach(client -> client.await("DONE", limit));
        return IntStream.range(0, clients.size())
            .mapToObj(i -> figures(directory.resolve("client-" + i + ".properties")))
            .toList();
    }

    private Result collect(
        final Load load,
        final int round,
        final List<Properties> figures,
        final long pauseNs,
        final Conditions conditions,
        final long membersCpuNs,
        final List<ProcessUse> uses,
        final List<Long> recoveriesNs)
    {
        final Histogram latencies = new Histogram(3);
        for (int i = 0; i < clients.size(); i++)
        {
            addHistogram(directory.resolve("client-" + i + ".hlog"), latencies);
        }
        final long longestGapNs = figures.stream().mapToLong(each -> number(each, "longestGapNs")).max().orElse(0);
        return new Result(
            new RunSpec(spec.contender(), load, spec.setup()), clients.size(), round, sum(figures, "acks"),
            sum(figures, "neverAcked"), latencies, pauseNs, conditions, longestGapNs, membersCpuNs,
            sum(figures, "cpuNs"), uses, recoveriesNs);
    }

    private static long sum(final List<Properties> figures, final String name)
    {
        return figures.stream().mapToLong(each -> number(each, name)).sum();
    }

    private static long number(final Properties figures, final String name)
    {
        return Long.parseLong(figures.getProperty(name));
    }

    private static void addHistogram(final Path log, final Histogram to)
    {
        try (HistogramLogReader reader = new HistogramLogReader(log.toFile()))
        {
            while (reader.hasNext())
            {
                to.add((Histogram)reader.nextIntervalHistogram());
            }
        }
        catch (final IOException ex)
        {
            throw new RunFailure(log + " cannot be read: " + ex.getMessage());
        }
    }

    private static Properties figures(final Path file)
    {
        final Properties figures = new Properties();
        try (Reader reader = Files.newBufferedReader(file))
        {
            figures.load(reader);
        }
        catch (final IOException ex)
        {
            throw new RunFailure(file + " cannot be read: " + ex.getMessage());
        }
        return figures;
    }

    Processes processes()
    {
        return processes;
    }

    @Override
    public void close()
    {
        processes.close();
        OneThreadDriver.deleteLeftovers(spec.setup());
    }
}

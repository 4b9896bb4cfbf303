// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.pause.MachinePauses;
import io.synod.bench.pause.StolenTime;
import io.synod.bench.system.Contender;

/** Starts the members and clients of one run as processes, lets them run, and collects what they measured. */
final class ClusterRun implements AutoCloseable
{
    private static final Duration FAIL_OVER_LIMIT = Duration.ofSeconds(90);
    /** For a member that was started again, to hear of the others and to catch up. */
    private static final Duration RETURN_TIME = Duration.ofSeconds(4);
    private static final int KILLS = 5;

    private final RunSpec spec;
    private final Path directory;
    private final Processes processes;
    private final List<Long> recoveriesNs = new ArrayList<>();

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
        processes.startMembers();
        final List<Child> clients = processes.startClients(clientCount);
        askOnce();
        final Load load = spec.load();
        final Duration limit = Duration.ofSeconds(60 + load.warmUpSeconds() + load.seconds());
        clients.forEach(client -> client.await("BEGIN", limit));
        final long cpuBeforeNs = processes.membersCpuNs();
        final long[] allocatedBefore = processes.membersAllocated();
        final StolenTime stolen = StolenTime.start();
        final long pauseNs = awaitEnd(clients, limit);
        final double stolenShare = stolen.share();
        final long cpuNs = processes.membersCpuNs() - cpuBeforeNs;
        final long[] allocated = processes.membersAllocated();
        Arrays.setAll(allocated, i -> allocated[i] - allocatedBefore[i]);
        clients.forEach(client -> client.await("DONE", limit));
        return collect(clientCount, round, cpuNs, allocated, pauseNs, stolenShare);
    }

    /** What is asked for the first time loads much, for a tenth of a second: not in the time that counts. */
    private void askOnce()
    {
        processes.membersCpuNs();
        processes.membersAllocated();
        StolenTime.start().share();
        MachinePauses.start().close();
    }

    /** The longest pause of the machine until then. */
    private long awaitEnd(final List<Child> clients, final Duration limit)
    {
        final List<Child> stopped = new ArrayList<>();
        try (MachinePauses pauses = MachinePauses.start())
        {
            stopped.addAll(stopFollowers(spec.load().stopped()));
            if (spec.load().kind() == Load.Kind.FAIL_OVER)
            {
                killLeaders(clients);
            }
            else
            {
                clients.forEach(client -> client.await("END", limit));
            }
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

    /** One after the other; each is started again, and has time to come back, before the next. */
    private void killLeaders(final List<Child> clients)
    {
        final Child client = clients.get(0);
        for (int i = 0; i < KILLS; i++)
        {
            final int leader = processes.awaitLeader();
            processes.members().get(leader).kill();
            client.tell("KILLED " + System.nanoTime());
            final String answer = client.await("RECOVERED ", FAIL_OVER_LIMIT);
            recoveriesNs.add(Long.parseLong(answer.substring(answer.indexOf(' ') + 1)));
            processes.startAgain(leader).await("RUNNING", Processes.START_LIMIT);
            client.letRun(RETURN_TIME);
        }
        clients.forEach(each -> each.tell("STOP"));
    }

    private Result collect(
        final int clientCount,
        final int round,
        final long membersCpuNs,
        final long[] membersAllocated,
        final long pauseNs,
        final double stolen)
    {
        final Histogram latencies = new Histogram(3);
        long acks = 0;
        long neverAcked = 0;
        long longestGapNs = 0;
        long clientsCpuNs = 0;
        long allocated = Arrays.stream(membersAllocated).sum();
        long allocatedMost = Arrays.stream(membersAllocated).max().orElse(0);
        for (int i = 0; i < clientCount; i++)
        {
            final Properties figures = figures(directory.resolve("client-" + i + ".properties"));
            acks += Long.parseLong(figures.getProperty("acks"));
            neverAcked += Long.parseLong(figures.getProperty("neverAcked"));
            longestGapNs = Math.max(longestGapNs, Long.parseLong(figures.getProperty("longestGapNs")));
            clientsCpuNs += Long.parseLong(figures.getProperty("cpuNs"));
            final long byClient = Long.parseLong(figures.getProperty("allocated"));
            allocated += byClient;
            allocatedMost = Math.max(allocatedMost, byClient);
            addHistogram(directory.resolve("client-" + i + ".hlog"), latencies);
        }
        return new Result(
            spec, clientCount, round, acks, neverAcked, latencies, pauseNs, stolen, longestGapNs, membersCpuNs,
            clientsCpuNs, allocated, allocatedMost, recoveriesNs);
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
    }
}

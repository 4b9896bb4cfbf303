// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.bench.aeron.OneThreadDriver;
import io.synod.bench.load.BusMain;
import io.synod.bench.load.Child;
import io.synod.bench.load.ClientMain;
import io.synod.bench.load.MemberMain;
import io.synod.bench.load.RunSpec;
import io.synod.bench.load.SubscriberMain;
import io.synod.bench.synod.SynodContender;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.EmbeddedContender;
import io.synod.node.SynodClient;
import io.synod.protocol.ConfigException;
import io.synod.support.FileTrees;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

/**
 * A running cluster of one benchmarked system, on the loopback address. It owns the member processes, and any client
 * processes that a benchmark starts.
 */
public final class Cluster implements AutoCloseable
{
    private static final int FIRST_PORT = 10_000;
    private static final int PORT_ATTEMPTS = 1000;
    private static final Duration LEADER_POLL = Duration.ofMillis(5);

    public final RunSpec spec;
    public final ClusterSetup setup;
    public final ClusterLauncher<Child> launcher;
    public final Rest rest;
    /** The member processes, indexed by member id. */
    public final List<Child> members;
    /** The processes that are neither members nor {@link #subscribers}. */
    public final List<Child> others = new ArrayList<>();
    public final List<Child> subscribers = new ArrayList<>();
    private final String contender;
    private final List<String> flags;
    private final String classPath;
    private SynodClient client;

    /** What a scenario does with a running cluster. */
    public interface Measurement
    {
        void run(Cluster cluster) throws Exception;
    }

    private Cluster(final Build build, final ClusterSetup setup, final List<String> jvmOptions)
    {
        this.setup = setup;
        spec = new RunSpec(build.name(), setup);
        contender = build.contender().name();
        flags = build.flags(jvmOptions);
        classPath = build.classPath();
        final Class<?> main =
            setup.options().containsKey(EmbeddedContender.IN_FLIGHT) ? BusMain.class : MemberMain.class;
        launcher = new ClusterLauncher<>(setup.members(), setup.directory(), (id, log) -> new Child(log),
            id -> command(main, Integer.toString(id)));
        members = launcher.members();
        rest = new Rest(this, build.contender().settings(setup));
    }

    /**
     * Starts the members, runs a measurement, and stops all processes. It then deletes the cluster's directory, which
     * may contain gigabytes of journals. After a failure, the directory is kept, because it contains the processes'
     * output.
     */
    public static void run(
        final Build build, final ClusterSetup setup, final List<String> jvmOptions, final Measurement measurement)
        throws Exception
    {
        final Cluster cluster = launch(build, setup, jvmOptions);
        try (cluster)
        {
            measurement.run(cluster);
        }
        cluster.deleteFiles();
    }

    /** Starts the members. The caller closes the cluster, and then deletes its files unless it has failed. */
    public static Cluster launch(final Build build, final ClusterSetup setup, final List<String> jvmOptions)
    {
        requireNew(setup.directory());
        final Cluster cluster = new Cluster(build, setup, jvmOptions);
        try
        {
            cluster.launcher.startAll();
            cluster.members.forEach(Child::awaitRunning);
            return cluster;
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietClose(cluster);
            throw ex;
        }
    }

    public void deleteFiles()
    {
        FileTrees.deleteUnchecked(setup.directory());
    }

    public String name()
    {
        return spec.contender();
    }

    /** The members first. */
    Stream<Child> processes()
    {
        return Stream.of(members, others, subscribers).flatMap(List::stream);
    }

    public static Path requireNew(final Path directory)
    {
        Scenario.require(!Files.exists(directory), "--out: " + directory + " already exists; choose another directory");
        return directory;
    }

    /** Finds a range of ports for this many processes, all free for both UDP and TCP. Returns the first port. */
    public static int findPorts(final int processes)
    {
        final int count = processes * ClusterSetup.PORTS;
        return ThreadLocalRandom.current().ints(PORT_ATTEMPTS, FIRST_PORT, LoopbackPorts.FIRST - count)
            .filter(first -> IntStream.range(first, first + count)
                .allMatch(port -> LoopbackPorts.isFree(InetAddress.getLoopbackAddress(), port)))
            .findFirst().orElseThrow(() -> new ConfigException("could not find " + count + " consecutive free ports " +
                "on 127.0.0.1 in [" + FIRST_PORT + ", " + LoopbackPorts.FIRST + "): stop the processes that use them"));
    }

    private ProcessBuilder command(final Class<?> main, final String argument)
    {
        return JavaProcess.command(
            flags, classPath, main.getName(), new RunSpec(contender, setup).toArguments(argument));
    }

    /** Starts a process that uses the cluster. It gets one argument, followed by the {@link RunSpec}. */
    public Child start(final Class<?> main, final String name, final String argument)
    {
        final Child child = Child.launch(command(main, argument), setup.directory().resolve(name + ".log"));
        others.add(child);
        return child;
    }

    /** Starts client processes, and waits until they are connected. */
    public List<Child> startClients(final int count)
    {
        final List<Child> clients = IntStream.range(0, count)
            .mapToObj(index -> start(ClientMain.class, "client-" + index, Integer.toString(index))).toList();
        clients.forEach(Child::awaitRunning);
        return clients;
    }

    /** Starts processes for subscribers until there are this many. Their ports follow those of one client. */
    public void startSubscribers(final int count)
    {
        final int running = subscribers.size();
        for (int index = running; index < count; index++)
        {
            subscribers.add(Child.launch(command(SubscriberMain.class, Integer.toString(setup.members() + 1 + index)),
                setup.directory().resolve("subscribers-" + index + ".log")));
        }
        subscribers.stream().skip(running).forEach(Child::awaitRunning);
    }

    /** Returns a Synod client in this process, which connects at the first call. */
    public SynodClient client()
    {
        if (client == null)
        {
            client = SynodContender.newClient(setup);
        }
        return client;
    }

    public void closeClient()
    {
        CloseHelper.close(client);
        client = null;
    }

    /** Waits until a member reports that it leads, and returns its id. */
    public int awaitLeader()
    {
        final int[] leader = { -1 };
        members.get(0).letRunUntil("a member leads", Child.TIMEOUT, LEADER_POLL, () ->
        {
            leader[0] = launcher.leader(id -> Boolean.parseBoolean(members.get(id).ask(MemberMain.LEADS)) ? 1 : 0);
            return leader[0] >= 0;
        });
        return leader[0];
    }

    /** Whether the Synod member with this HTTP port passes its readiness probe. */
    public static boolean isReady(final int port)
    {
        try
        {
            final URL probe = URI.create("http://127.0.0.1:" + port + "/readyz").toURL();
            return ((HttpURLConnection)probe.openConnection(Proxy.NO_PROXY)).getResponseCode() ==
                HttpURLConnection.HTTP_OK;
        }
        catch (final IOException notListening)
        {
            return false;
        }
    }

    public long membersCpuNs()
    {
        return members.stream().mapToLong(Child::cpuNs).sum();
    }

    /** The CPU time of the JIT compilers of all processes. */
    public long compilersNs()
    {
        return processes().mapToLong(Child::compilersNs).sum();
    }

    /** The largest disk usage of any member, in MiB. Runs {@code du}, as Java cannot measure sparse files. */
    public double diskMebibytes() throws IOException, InterruptedException
    {
        final ProcessBuilder du = new ProcessBuilder("du", "-sk");
        IntStream.range(0, setup.members()).forEach(id -> du.command().add(setup.directoryOf(id).toString()));
        // Skip lines that do not start with a size. They report files that a member deleted while du was running.
        return Pattern.compile("(?m)^\\d+").matcher(JavaProcess.outputOf(du)).results()
            .mapToLong(kib -> Long.parseLong(kib.group())).max().orElseThrow() / 1024.0;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(rest::resume, client, () -> CloseHelper.closeAll(subscribers),
            () -> CloseHelper.closeAll(others), launcher::stopAll, launcher);
        OneThreadDriver.deleteLeftovers(setup);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.synod.testkit.FakeClock;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

/** A simulated machine: a member process with its gateways, its options file, its key file and its disk. */
public final class Member
{
    private static final long EXIT_SECONDS = 120;
    private static final int PROBE_TIMEOUT_MS = 5000;

    private static final String OPTIONS = """
        namedLogs=true
        retention.age=1440min
        """;
    /** The etcd and ZooKeeper workloads do not authenticate. */
    private static final String OPEN_GATEWAYS = """
        etcd.open=true
        zookeeper.open=true
        """;
    /** Small segments make a member notice a full disk soon. Long timeouts avoid elections on a busy machine. */
    private static final String TEST_OPTIONS = """
        segmentLength=256k
        limits.maxCommandLength=128k
        limits.maxBatchLength=132k
        timing.heartbeatInterval=500ms
        timing.leaderTimeout=4s
        timing.diskStallLimit=20s
        sessionTimeout=15s
        """;

    /** Which of the cluster's gateway addresses this member uses. */
    final int gatewayIndex;
    private final int id;
    private final Cluster cluster;
    private final Path home;
    private final Disk disk;
    private final int httpPort = LoopbackPorts.find(1)[0];
    private Installation installation;
    private int port = LoopbackPorts.find(1)[0];

    Member(final int id, final int gatewayIndex, final Cluster cluster) throws IOException
    {
        this.id = id;
        this.gatewayIndex = gatewayIndex;
        this.cluster = cluster;
        installation = cluster.installation();
        home = cluster.shell().directory().resolve("member-" + id);
        disk = new Disk(home.resolve("disk"), cluster.shell(), cluster.isProduction);
    }

    public int id()
    {
        return id;
    }

    public Disk disk()
    {
        return disk;
    }

    /** The process, for sending signals. */
    public JavaProcess process()
    {
        return cluster.launcher.member(id);
    }

    String address()
    {
        return id + "=127.0.0.1:" + port;
    }

    /** Chooses a new UDP port, from the next start on. */
    public void changeAddress()
    {
        port = LoopbackPorts.find(1)[0];
    }

    /** Changes the member's version, from the next start on. */
    public void install(final Installation version)
    {
        installation = version;
    }

    /** Copies the cluster's key file to this machine. */
    public void copyKeys() throws IOException
    {
        final Path copy = home.resolve("cluster.keys.new");
        Files.copy(cluster.shell().directory().resolve(Cluster.KEYS), copy, StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(copy, home.resolve(Cluster.KEYS), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Writes the options file with the current member list and further lines, and returns its path. */
    public Path configure(final String... lines) throws IOException
    {
        final String options = OPTIONS + (cluster.isProduction ? "" : TEST_OPTIONS) +
            (installation.isLastRelease() ? "" : OPEN_GATEWAYS);
        return Files.writeString(home.resolve("synod.properties"), options + String.join("\n", "memberId=" + id,
            "members=" + cluster.memberList(), "dataDirectory=" + disk.data(), "keys=" + home.resolve(Cluster.KEYS),
            "http=127.0.0.1:" + httpPort, "etcd.listen=" + cluster.addresses("etcd").get(gatewayIndex),
            "zookeeper.listen=" + cluster.addresses("zookeeper").get(gatewayIndex),
            "kafka.listen=" + cluster.addresses("kafka").get(gatewayIndex),
            String.join("\n", lines)) + "\n");
    }

    /** Runs {@code synod node}, and does not wait for it. */
    public void start(final String... flags) throws IOException
    {
        cluster.launcher.start(id, command(flags));
    }

    /** Like {@link #start}, with a wall clock that the caller can set. */
    public void startWith(final FakeClock clock) throws IOException
    {
        cluster.launcher.start(id, clock.install(command()));
    }

    /** Like {@link #start}, and returns the port for {@link Debugger#attach}. */
    public int startForDebugger() throws IOException
    {
        final int debuggerPort = LoopbackPorts.find(1)[0];
        final ProcessBuilder command = command();
        command.environment().merge("SYNOD_JAVA_OPTS", " " + Debugger.flagFor(debuggerPort), String::concat);
        cluster.launcher.start(id, command);
        return debuggerPort;
    }

    private ProcessBuilder command(final String... flags) throws IOException
    {
        final List<String> arguments = new ArrayList<>(List.of("node", "--config", configure().toString()));
        arguments.addAll(List.of(flags));
        cluster.shell().note("starting member " + id + " " + String.join(" ", flags));
        final ProcessBuilder builder = installation.synod(arguments);
        if (cluster.isProduction)
        {
            // Use the options of the packages. Without the C2 compiler, encryption is about 50 times slower.
            builder.environment().put("SYNOD_JAVA_OPTS", "-Xmx512m");
            Shell.useFineTimers(builder);
        }
        return builder;
    }

    /** Sends SIGTERM, and requires an orderly exit. */
    public void stop()
    {
        cluster.shell().note("stopping member " + id);
        process().terminate();
        awaitExit(0);
    }

    /** Sends SIGKILL, and waits for the exit. */
    public void kill()
    {
        cluster.shell().note("killing member " + id);
        cluster.launcher.kill(id);
    }

    /** Whether {@code /readyz} passes for this member alone. A member that does not listen yet is not ready. */
    public boolean isReady()
    {
        try
        {
            final HttpURLConnection probe = request("/readyz?exclude=redundancy");
            final int status = probe.getResponseCode();
            probe.disconnect();
            return status == HttpURLConnection.HTTP_OK;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** The lines of {@code /metrics}. */
    public List<String> metrics() throws IOException
    {
        try (InputStream body = request("/metrics").getInputStream())
        {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private HttpURLConnection request(final String path) throws IOException
    {
        final HttpURLConnection request =
            (HttpURLConnection)URI.create("http://127.0.0.1:" + httpPort + path).toURL().openConnection();
        request.setConnectTimeout(PROBE_TIMEOUT_MS);
        request.setReadTimeout(PROBE_TIMEOUT_MS);
        return request;
    }

    /** The ids of the named logs that have a directory here, including the catalog. */
    public Set<String> replicas()
    {
        final String[] names = disk.data().resolve("logs").toFile().list((parent, name) -> name.matches("[0-9]+"));
        return names == null ? Set.of() : Set.of(names);
    }

    /** Waits for the process to exit, and requires this exit code. */
    public void awaitExit(final int exitCode)
    {
        if (process().awaitExitCode(EXIT_SECONDS) != exitCode)
        {
            throw new IllegalStateException("member " + id + " did not exit with " + exitCode + ":" + process());
        }
    }
}

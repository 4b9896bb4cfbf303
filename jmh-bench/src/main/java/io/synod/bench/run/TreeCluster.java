// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.agrona.IoUtil;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;

/** Members that serve ZooKeeper's clients, a process each. */
record TreeCluster(String name, ClusterSetup setup, Contender contender, Processes processes) implements AutoCloseable
{
    /** Synod, and what it is compared with. */
    static final List<String> SYSTEMS = List.of("zookeeper-gateway", "zookeeper");

    private static final int PAYLOAD = 100;

    /** Starts the members of a system with a command's options. The settings apply only to Synod. */
    static TreeCluster start(final String system, final ClusterOptions options)
    {
        final Path directory = options.out().resolve(system);
        final ClusterSetup setup = new ClusterSetup(
            options.members(), FreePorts.find(options.members() * ClusterSetup.PORTS), directory, options.isForced(),
            options.mtuLength(), FailOver.DEFAULT, system.equals(SYSTEMS.get(0)) ? options.settings() : Map.of());
        final Contender contender = options.classPaths().load(system);
        RunDirectory.create(directory);
        // The load comes from this process.
        final TreeCluster cluster = new TreeCluster(system, setup, contender,
            new Processes(new RunSpec(system, Load.closed(PAYLOAD, 0, 1), setup), contender, options.jvmOptions(),
                options.classPaths().of(system)));
        try
        {
            cluster.processes.startMembers();
            return cluster;
        }
        catch (final RunFailure failure)
        {
            cluster.close();
            throw failure;
        }
    }

    /** Where clients connect, the leader first. */
    List<InetSocketAddress> servers()
    {
        final int leader = processes.awaitLeader();
        return IntStream.range(0, setup.members()).mapToObj(i -> server((leader + i) % setup.members())).toList();
    }

    InetSocketAddress server(final int memberId)
    {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), setup.port(memberId));
    }

    /** A member's resident memory, as Linux reports it. */
    long residentMebibytes(final int memberId) throws IOException
    {
        final Path status =
            Path.of("/proc", Long.toString(processes.members().get(memberId).process().pid()), "status");
        return Files.readAllLines(status).stream().filter(line -> line.startsWith("VmRSS"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10).findFirst().orElseThrow();
    }

    /** A line for the report. */
    String describe()
    {
        return "- " + name + ": " + contender.settings(setup) + "\n";
    }

    @Override
    public void close()
    {
        processes.close();
    }

    /** Call this only after a successful run, so that a failed one leaves its files and logs. */
    void deleteFiles()
    {
        IoUtil.delete(setup.directory().toFile(), false);
    }
}

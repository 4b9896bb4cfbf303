// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.IoUtil;

import io.synod.bench.network.Rig;
import io.synod.bench.network.RigWriter;
import io.synod.testkit.JavaProcess;

/** Three etcd members with default options in a rig, and a client on the leader's host. */
final class RigEtcd implements AutoCloseable
{
    private static final String CLIENT_PORT = "2379";
    /** The pipe to the shell's input closes when this process dies, however it dies. */
    private static final String DIES_WITH_ITS_INPUT = "etcd \"$@\" & server=$!; cat > /dev/null; kill -9 $server; wait";

    private final RigProcesses processes;
    private final Path data;
    private final List<JavaProcess> members = new ArrayList<>();
    private RigClient client;

    RigEtcd(final RigProcesses processes)
    {
        this.processes = processes;
        data = processes.newPath("data");
    }

    /** Starts the members, and a client with the class path of the etcd contender. */
    RigClient start(final String classPath)
    {
        final String peers = IntStream.range(0, Rig.MEMBERS)
            .mapToObj(id -> "m" + id + "=" + peerUrl(id)).collect(Collectors.joining(","));
        final String clientUrl = "http://127.0.0.1:" + CLIENT_PORT;
        for (int id = 0; id < Rig.MEMBERS; id++)
        {
            final JavaProcess member = new JavaProcess("etcd " + id, processes.newPath("etcd-" + id + ".log"));
            members.add(member);
            member.start(processes.rig().on(id, new ProcessBuilder(
                "sh", "-c", DIES_WITH_ITS_INPUT, "sh", "--name", "m" + id,
                "--data-dir", data.resolve("m" + id).toString(), "--initial-cluster", peers,
                "--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl,
                "--listen-peer-urls", peerUrl(id), "--initial-advertise-peer-urls", peerUrl(id))));
        }
        client = new RigClient(
            processes.start(awaitLeader(), "etcd-client", classPath, RigWriter.class, List.of("etcd", CLIENT_PORT)));
        return client;
    }

    private static String peerUrl(final int id)
    {
        return "http://" + Rig.address(id) + ":2380";
    }

    private int awaitLeader()
    {
        final long deadlineNs = System.nanoTime() + Processes.START_LIMIT.toNanos();
        while (System.nanoTime() - deadlineNs < 0)
        {
            for (int id = 0; id < Rig.MEMBERS; id++)
            {
                if (electionsWon(members.get(id)) > 0)
                {
                    return id;
                }
            }
            LockSupport.parkNanos(50_000_000);
        }
        throw new RunFailure("etcd elected no leader: " + members.get(0));
    }

    int elections()
    {
        return members.stream().mapToInt(RigEtcd::electionsWon).sum();
    }

    private static int electionsWon(final JavaProcess member)
    {
        return (int)member.output().lines().filter(line -> line.contains("became leader at term")).count();
    }

    @Override
    public void close()
    {
        if (client != null)
        {
            RigProcesses.kill(client.process());
        }
        members.stream().filter(JavaProcess::isAlive).forEach(JavaProcess::stop);
        members.forEach(member -> member.awaitEnd(Processes.START_LIMIT.toSeconds()));
        IoUtil.delete(data.toFile(), true);
    }
}

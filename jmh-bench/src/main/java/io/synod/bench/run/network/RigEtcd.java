// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;

import io.synod.bench.load.Child;
import io.synod.bench.network.Rig;
import io.synod.bench.network.RigWriter;
import io.synod.support.FileTrees;
import io.synod.testkit.ClusterLauncher;

/** Three etcd members with default options on a {@link Rig} (an emulated WAN), and a client on the leader's host. */
final class RigEtcd implements AutoCloseable
{
    private static final String CLIENT_PORT = "2379";
    /** A shell script that runs etcd, and kills it when stdin closes. So etcd cannot outlive this process. */
    private static final String DIES_WITH_ITS_INPUT = "etcd \"$@\" & server=$!; cat > /dev/null; kill -9 $server; wait";

    private final RigHosts hosts;
    private final ClusterLauncher<Child> launcher;
    private Child client;

    RigEtcd(final RigHosts hosts)
    {
        this.hosts = hosts;
        launcher =
            new ClusterLauncher<>(Rig.MEMBERS, hosts.newPath("etcd"), (id, log) -> new Child(log), this::command);
    }

    private ProcessBuilder command(final int id)
    {
        final String peers = IntStream.range(0, Rig.MEMBERS)
            .mapToObj(peer -> "m" + peer + "=" + peerUrl(peer)).collect(Collectors.joining(","));
        final String clientUrl = "http://127.0.0.1:" + CLIENT_PORT;
        return hosts.rig.on(id, new ProcessBuilder(
            "sh", "-c", DIES_WITH_ITS_INPUT, "sh",
            "--name", "m" + id, "--data-dir", launcher.dataOf(id).toString(), "--initial-cluster", peers,
            "--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl,
            "--listen-peer-urls", peerUrl(id), "--initial-advertise-peer-urls", peerUrl(id)));
    }

    private static String peerUrl(final int id)
    {
        return "http://" + Rig.address(id) + ":2380";
    }

    /** Starts the members, and a client with the class path of the benchmark's etcd client. */
    RigClient start(final String classPath)
    {
        launcher.startAll();
        RigHosts.await("etcd has a leader", launcher.member(0), () -> elections() > 0);
        final int leader = launcher.leader(this::electionsWon);
        client = hosts.start(leader, "etcd-client", classPath, RigWriter.class, List.of("etcd", CLIENT_PORT));
        return new RigClient(client);
    }

    int elections()
    {
        return IntStream.range(0, Rig.MEMBERS).map(this::electionsWon).sum();
    }

    private int electionsWon(final int id)
    {
        return (int)launcher.member(id).output().lines().filter(line -> line.contains("became leader at term")).count();
    }

    @Override
    public void close()
    {
        if (client != null)
        {
            client.kill();
        }
        CloseHelper.closeAll(client, launcher::stopAll, launcher);
        IntStream.range(0, Rig.MEMBERS).forEach(id -> FileTrees.tryDelete(launcher.dataOf(id)));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.etcd;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.ServerProgram;

/** Runs an etcd server as a child of each member process, and connects with etcd's Java client. */
public class EtcdContender implements Contender
{
    private static final ServerProgram PROGRAM = new ServerProgram("etcd.program", "etcd", "etcd-server");
    private static final int PEER_PORT = 1;

    @Override
    public String name()
    {
        return "etcd";
    }

    @Override
    public Optional<String> obstacle(final Map<String, String> options)
    {
        return PROGRAM.obstacle(options);
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        return "asynchronous put of one key, client connected to the leader; heartbeat every " +
            heartbeatMs(setup) + " ms, election timeout " + electionMs(setup) +
            " ms; every command is synced: " + (setup.isForced() ?
            "as asked" : "etcd has no other mode, so its directory should be in memory");
    }

    private static int heartbeatMs(final ClusterSetup setup)
    {
        return setup.failOver() == FailOver.FAST ? 20 : 100;
    }

    private static int electionMs(final ClusterSetup setup)
    {
        return setup.failOver() == FailOver.FAST ? 300 : 1000;
    }

    static String url(final ClusterSetup setup, final int memberId, final int offset)
    {
        return "http://" + setup.address(memberId, offset);
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws Exception
    {
        final Path directory = Files.createDirectories(setup.directoryOf(memberId));
        final String peers = IntStream.range(0, setup.members())
            .mapToObj(id -> "member-" + id + "=" + url(setup, id, PEER_PORT)).collect(Collectors.joining(","));
        final List<String> command = List.of(
            PROGRAM.path(setup.options()),
            "--name", "member-" + memberId,
            "--data-dir", directory.resolve("etcd").toString(),
            "--listen-client-urls", url(setup, memberId, 0),
            "--advertise-client-urls", url(setup, memberId, 0),
            "--listen-peer-urls", url(setup, memberId, PEER_PORT),
            "--initial-advertise-peer-urls", url(setup, memberId, PEER_PORT),
            "--initial-cluster", peers,
            "--heartbeat-interval", Integer.toString(heartbeatMs(setup)),
            "--election-timeout", Integer.toString(electionMs(setup)),
            "--log-level", "error");
        return Member.ofProgram(
            command, directory.resolve("etcd.log"), new EtcdStatus(url(setup, memberId, 0))::isLeader);
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return new EtcdClient(setup);
    }
}

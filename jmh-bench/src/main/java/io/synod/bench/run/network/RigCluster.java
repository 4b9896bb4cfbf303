// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.bench.load.Child;
import io.synod.bench.network.Rig;
import io.synod.bench.network.RigMember;
import io.synod.bench.network.RigWriter;
import io.synod.support.FileTrees;
import io.synod.testkit.ClusterLauncher;

/**
 * Three Synod members on a {@link Rig}, which is an emulated wide-area network. Closing the cluster deletes the
 * members' data, but keeps the files with their output.
 */
final class RigCluster implements AutoCloseable
{
    private static final String MEMBERS = IntStream.range(0, Rig.MEMBERS)
        .mapToObj(id -> id + "=" + Rig.address(id) + ":20110").collect(Collectors.joining(","));

    final ClusterLauncher<Child> launcher;
    private final RigHosts hosts;
    private final String classPath;
    private final List<String> options;
    private final int snapshotMegabytes;
    private final List<RigClient> clients = new ArrayList<>();

    /** Prepares the cluster without starting it. With a snapshot size of 0, the members run no state machine. */
    RigCluster(
        final RigHosts hosts, final String classPath, final Map<String, String> options, final int snapshotMegabytes)
    {
        this.hosts = hosts;
        this.classPath = classPath;
        this.options = options.entrySet().stream().map(Object::toString).toList();
        this.snapshotMegabytes = snapshotMegabytes;
        launcher =
            new ClusterLauncher<>(Rig.MEMBERS, hosts.newPath("synod"), (id, log) -> new Child(log), this::command);
    }

    private ProcessBuilder command(final int id)
    {
        final Stream<String> args =
            Stream.of(id, MEMBERS, launcher.dataOf(id), snapshotMegabytes).map(Object::toString);
        return hosts.command(id, classPath, RigMember.class, Stream.concat(args, options.stream()).toList());
    }

    /** Starts the members, and returns when member 0 leads. */
    void start()
    {
        launcher.startAll();
        launcher.members().forEach(Child::awaitRunning);
        settle();
    }

    /** Starts a client on a host. It is given only the members' addresses, transport options and key file. */
    RigClient connect(final int host)
    {
        final List<String> args = new ArrayList<>(List.of("synod", "members=" + MEMBERS));
        options.stream().filter(each -> each.startsWith("transport.") || each.startsWith("keys=")).forEach(args::add);
        final RigClient client = new RigClient(hosts.start(host, "client", classPath, RigWriter.class, args));
        clients.add(client);
        return client;
    }

    /** Waits until member 0 leads, and all members have all commands. */
    void settle()
    {
        RigHosts.await("member 0 leads", launcher.member(0), () -> ask(0, "lead") == 0);
        awaitReplicated();
    }

    void awaitReplicated()
    {
        RigHosts.await("all members have all commands", launcher.member(0),
            () -> askAll("decided").distinct().count() == 1);
    }

    /** Repeats a request to a member's {@link RigMember} process until the response is at least {@code value}. */
    void awaitAtLeast(final int id, final String request, final long value)
    {
        RigHosts.await("member " + id + " reports '" + request + "' of " + value, launcher.member(id),
            () -> ask(id, request) >= value);
    }

    long ask(final int id, final String request)
    {
        return launcher.member(id).askNumber(request);
    }

    private LongStream askAll(final String request)
    {
        return launcher.members().stream().mapToLong(member -> member.askNumber(request));
    }

    /** Returns the number of elections that the members have started since their last restarts. */
    int elections()
    {
        return (int)askAll("metric synod_campaigns_total").sum();
    }

    /** Writes the metrics of each member to a file whose name starts with this path. */
    void saveMetrics(final Path prefix)
    {
        IntStream.range(0, Rig.MEMBERS).forEach(id -> ask(id, "save " + prefix + "-member-" + id + ".metrics"));
    }

    @Override
    public void close()
    {
        // Stop the processes cleanly, because a killed process would leave its buffers in shared memory.
        CloseHelper.closeAll(() -> CloseHelper.closeAll(clients), launcher::stopAll, launcher);
        IntStream.range(0, Rig.MEMBERS).forEach(id -> FileTrees.tryDelete(launcher.dataOf(id)));
    }
}

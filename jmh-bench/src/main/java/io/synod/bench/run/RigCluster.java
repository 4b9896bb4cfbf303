// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.IoUtil;

import io.synod.bench.network.Rig;
import io.synod.bench.network.RigMember;
import io.synod.bench.network.RigWriter;

/** Three Synod members in a rig. Closing it deletes their data, and keeps their logs. */
final class RigCluster implements AutoCloseable
{
    private static final String MEMBERS = IntStream.range(0, Rig.MEMBERS)
        .mapToObj(id -> id + "=" + Rig.address(id) + ":20110").collect(Collectors.joining(","));

    private final RigProcesses processes;
    private final String classPath;
    private final Map<String, String> options;
    private final int snapshotMegabytes;
    private final Path data;
    private final Child[] members = new Child[Rig.MEMBERS];
    private final List<RigClient> clients = new ArrayList<>();

    /** Starts nothing yet. With a snapshot size of 0, the members host no state machine. */
    RigCluster(
        final RigProcesses processes,
        final String classPath,
        final Map<String, String> options,
        final int snapshotMegabytes)
    {
        this.processes = processes;
        this.classPath = classPath;
        this.options = options;
        this.snapshotMegabytes = snapshotMegabytes;
        data = processes.newPath("data");
    }

    /** Starts the members, and returns when member 0 leads. */
    void start()
    {
        IntStream.range(0, Rig.MEMBERS).forEach(this::launch);
        List.of(members).forEach(RigProcesses::awaitRunning);
        settle();
    }

    void restart(final int id)
    {
        launch(id);
        RigProcesses.awaitRunning(members[id]);
    }

    private void launch(final int id)
    {
        final List<String> args = new ArrayList<>(List.of(
            Integer.toString(id), MEMBERS, data.resolve("member-" + id).toString(),
            Integer.toString(snapshotMegabytes)));
        options.forEach((name, value) -> args.add(name + "=" + value));
        members[id] = processes.start(id, "member-" + id, classPath, RigMember.class, args);
    }

    /** Stops a member cleanly. */
    void stop(final int id)
    {
        members[id].close();
    }

    void kill(final int id)
    {
        RigProcesses.kill(members[id]);
    }

    /** Starts a client that knows only the members' addresses, and the options that it shares with them. */
    RigClient connect(final int host)
    {
        final List<String> args = new ArrayList<>(List.of("synod", "members=" + MEMBERS));
        if (host == Rig.NEAR)
        {
            // Release 0.0.3 needs it.
            args.add("responseHost=" + Rig.address(host));
        }
        options.forEach((name, value) ->
        {
            if (name.startsWith("transport.") || "keys".equals(name))
            {
                args.add(name + "=" + value);
            }
        });
        final RigClient client = new RigClient(processes.start(host, "client", classPath, RigWriter.class, args));
        clients.add(client);
        return client;
    }

    /** Waits until member 0 leads, and all members have all commands. */
    void settle()
    {
        RigProcesses.await("member 0 leads", members[0], () -> ask(0, "lead") == 0);
        awaitReplicated();
    }

    void awaitReplicated()
    {
        RigProcesses.await("all members have all commands", members[0], () ->
            IntStream.range(0, Rig.MEMBERS).mapToLong(id -> ask(id, "decided")).distinct().count() == 1);
    }

    /** Waits until a member's answer to a request of {@link RigMember} reaches a value. */
    void awaitAtLeast(final int id, final String request, final long value)
    {
        RigProcesses.await(
            "member " + id + " reports '" + request + "' of " + value, members[id], () -> ask(id, request) >= value);
    }

    long ask(final int id, final String request)
    {
        return RigProcesses.askNumber(members[id], request);
    }

    /** Returns the number of elections that the members have started since their last restarts. */
    int elections()
    {
        return IntStream.range(0, Rig.MEMBERS).map(id -> (int)ask(id, "metric synod_campaigns_total")).sum();
    }

    long cpuNs()
    {
        return IntStream.range(0, Rig.MEMBERS).mapToLong(id -> members[id].cpuTime().toNanos()).sum();
    }

    /** Writes the metrics of each member to a file whose name starts with this path. */
    void saveMetrics(final Path prefix)
    {
        IntStream.range(0, Rig.MEMBERS).forEach(id -> ask(id, "save " + prefix + "-member-" + id + ".metrics"));
    }

    @Override
    public void close()
    {
        // A killed process would leave its buffers in shared memory.
        clients.forEach(RigClient::close);
        Stream.of(members).parallel().filter(Objects::nonNull).forEach(Child::close);
        IoUtil.delete(data.toFile(), true);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import picocli.CommandLine.Command;

import io.synod.ReplicatedStateMachine;
import io.synod.bench.load.Requests;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.transport.client.MemberChange;

/**
 * The main class of a member process in a {@link Rig}. It prints {@code RUNNING}, exits when its input ends, and
 * answers each request with a number:
 * <ul>
 * <li>{@code decided}: the last decided sequence;
 * <li>{@code restored}: the bytes that its state machine has read from a snapshot;
 * <li>{@code metric NAME}: the value of a metric;
 * <li>{@code lead}: the leader's id, after an attempt to become leader;
 * <li>{@code save FILE}: 0, after writing all metrics to the file.
 * </ul>
 */
public final class RigMember
{
    private RigMember()
    {
    }

    /**
     * Arguments: the member's id, the member list, the data directory, the snapshot size in megabytes (0 for no state
     * machine), and any options as {@code name=value}.
     */
    public static void main(final String[] args) throws Exception
    {
        final int id = Integer.parseInt(args[0]);
        final NodeBuilder builder = SynodNode.builder(id, args[1], Path.of(args[2]));
        try
        {
            // The rig's network is private, and its data is temporary.
            builder.open().option("volatileStorage", "true");
        }
        catch (final NoSuchMethodError ignored)
        {
            // With --build, this may run on a release before 2.0.0, which needs neither option.
        }
        final Ballast state = new Ballast(Integer.parseInt(args[3]));
        if (state.megabytes > 0)
        {
            builder.stateMachine(state);
        }
        for (int i = 4; i < args.length; i++)
        {
            final String[] option = args[i].split("=", 2);
            builder.option(option[0], option[1]);
        }
        try (SynodNode node = builder.start())
        {
            Requests.serve(line ->
            {
                final String[] request = line.split(" ", 2);
                return switch (request[0])
                {
                    case "decided" -> node.decidedSequence();
                    case "restored" -> state.restoredBytes;
                    case "metric" -> metric(node, request[1]);
                    case "lead" -> lead(node, id);
                    case "save" -> save(node, Path.of(request[1]));
                    default -> throw new IllegalArgumentException("invalid request: " + line);
                };
            });
        }
    }

    private static long metric(final SynodNode node, final String name)
    {
        return node.metrics().lines()
            .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
            .map(line -> (long)Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
            .findFirst().orElseThrow(() -> new IllegalArgumentException("there is no metric " + name));
    }

    private static long lead(final SynodNode node, final int id) throws InterruptedException
    {
        if (node.leaderMemberId() >= 0 && node.leaderMemberId() != id)
        {
            node.admin().change(MemberChange.TRANSFER, id, Duration.ofSeconds(10));
        }
        return node.leaderMemberId();
    }

    private static long save(final SynodNode node, final Path file) throws IOException
    {
        Files.writeString(file, node.metrics());
        return 0;
    }

    /** A state machine without state, whose only purpose is to write and read large snapshots. */
    private static final class Ballast implements ReplicatedStateMachine
    {
        private final int megabytes;
        private volatile long restoredBytes;

        Ballast(final int megabytes)
        {
            this.megabytes = megabytes;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Commands do not change the state.
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return out ->
            {
                final byte[] megabyte = new byte[1_000_000];
                for (int i = 0; i < megabytes; i++)
                {
                    out.write(megabyte);
                }
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            restoredBytes = in.transferTo(OutputStream.nullOutputStream());
        }
    }
}

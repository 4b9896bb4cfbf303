// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Appender;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.tools.cli.LocalPorts;

/**
 * Appends to three members in this process, so that an AOT cache gets method profiles of a leader, of followers and of
 * a client. With them, a later JVM compiles the hot methods without profiling them first.
 */
final class TrainingLoad
{
    private static final int MEMBERS = 3;
    private static final int WINDOW = 1024;
    private static final long POLL_NS = 50_000;

    /** A slow machine ends each phase early, and gets fewer profiles. */
    private static final long PHASE_NS = TimeUnit.SECONDS.toNanos(30);

    /** Datagrams of an Ethernet's length take the same code paths as in a real cluster. */
    private static final String MTU_OPTION = "transport.loopbackMtuLength";
    private static final String MTU = "1408";

    private long acks;
    private final AckHandler onAck = (requestId, sequence, durability) -> acks++;

    /** Appends about this many commands, most of them at full load. Returns how many were acknowledged. */
    long run(final Path directory, final int commands)
    {
        final String members = LocalPorts.members(MEMBERS);
        final List<SynodNode> nodes = new ArrayList<>();
        try
        {
            for (int id = 0; id < MEMBERS; id++)
            {
                nodes.add(SynodNode.builder(id, members, directory.resolve("trained-" + id))
                    .option(MTU_OPTION, MTU).option("segmentLength", "4m").retainBytes(16 << 20).start());
            }
            try (SynodClient client = SynodClient.builder(members).option(MTU_OPTION, MTU).connect();
                Appender appender = client.newAppender())
            {
                append(appender, 1, 100, commands / 500);
                append(appender, WINDOW, 1024, commands / 50);
                append(appender, WINDOW, 100, commands);
            }
            return acks;
        }
        finally
        {
            CloseHelper.closeAll(nodes);
        }
    }

    private void append(final Appender appender, final int window, final int length, final int count)
    {
        final DirectBuffer command = new UnsafeBuffer(new byte[length]);
        final long wantedAcks = acks + count;
        final long startNs = System.nanoTime();
        while (acks < wantedAcks && System.nanoTime() - startNs < PHASE_NS)
        {
            int workCount = appender.poll(onAck);
            while (appender.inFlight() < window && appender.offer(command, 0, length) >= 0)
            {
                workCount++;
            }
            if (workCount == 0)
            {
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.transport.driver.RunningClock;

/**
 * The main of a child process: three members, an appender of one of them, and a client with a media driver of its own.
 * Each appends all the time. It prints a line after each round; ends when its parent kills it.
 */
final class ClocksChild
{
    static final String ROUND = "round";
    private static final UnsafeBuffer COMMAND = new UnsafeBuffer(new byte[8]);
    /** A pause of this process must not count against the time that an append may take. */
    private static final RunningClock CLOCK = new RunningClock(System::nanoTime, 0);

    private ClocksChild()
    {
    }

    /**
     * Appends until it is killed.
     *
     * @param args directory.
     */
    public static void main(final String[] args)
    {
        try (TestCluster cluster = new TestCluster(Path.of(args[0]), 3, null);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final List<Appender> appenders = List.of(cluster.node(0).newAppender(), client.newAppender());
            while (true)
            {
                appenders.forEach(ClocksChild::append);
                for (int i = 0; i < 3; i++)
                {
                    if (cluster.node(i).fault() != null)
                    {
                        throw new AssertionError("member " + i + " has ended", cluster.node(i).fault());
                    }
                }
                System.out.println(ROUND);
            }
        }
        catch (final Throwable ex)
        {
            ex.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** Until one command is acknowledged. After a long pause the session has expired, and what was in it is unknown. */
    private static void append(final Appender appender)
    {
        final int[] counts = new int[2];
        final AckHandler handler = new AckHandler()
        {
            @Override
            public void onAck(final long requestId, final long sequence, final Acknowledged durability)
            {
                counts[1]++;
            }

            @Override
            public void onUnknown(final long requestId)
            {
                counts[0]--;
            }

            @Override
            public void onResult(
                final long requestId, final long sequence, final DirectBuffer buffer, final int offset,
                final int length)
            {
                throw new AssertionError("nobody answers commands here");
            }
        };
        TestCluster.await("acknowledged", CLOCK, () ->
        {
            counts[0] += counts[0] == 0 && appender.offer(COMMAND, 0, 8) > 0 ? 1 : 0;
            appender.poll(handler);
            return counts[1] > 0;
        });
    }
}

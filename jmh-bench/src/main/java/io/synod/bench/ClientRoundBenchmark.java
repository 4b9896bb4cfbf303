// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.node.SynodNode;

/**
 * Measures the time from offering a command on an embedded member to its acknowledgement. The cluster has one member,
 * no fsync and a replica thread that never sleeps, so only the handoffs between threads remain. With an {@link
 * Appender}, the caller's thread polls for the acknowledgement. With a future, one more thread is involved.
 */
@Warmup(iterations = 5, time = 1)
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class ClientRoundBenchmark extends AverageTimeBenchmark
{
    private static final int MANY = 256;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[BatchAppender.COMMAND_LENGTH]);
    private final AckHandler handler = new AckHandler()
    {
        @Override
        public void onAck(final long requestId, final long sequence, final Acknowledged durability)
        {
            acked = requestId;
        }

        @Override
        public void onUnknown(final long requestId)
        {
            throw new IllegalStateException("request " + requestId + " was not acknowledged: its session ended");
        }
    };
    private BenchDirectory directory;
    private SynodNode node;
    private Appender appender;
    private long acked;

    @Setup
    public void launch() throws IOException
    {
        directory = new BenchDirectory();
        node = directory.launchNode(null);
        appender = node.newAppender();
        while (!appender.isConnected())
        {
            poll();
        }
    }

    @TearDown
    public void close()
    {
        appender.close();
        node.close();
        directory.delete();
    }

    private void poll()
    {
        if (appender.poll(handler) == 0)
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    private long offer()
    {
        long requestId = appender.offer(command, 0, command.capacity());
        while (requestId < 0)
        {
            if (requestId != Appender.BACK_PRESSURED)
            {
                throw new IllegalStateException(Appender.describe(requestId));
            }
            poll();
            requestId = appender.offer(command, 0, command.capacity());
        }
        return requestId;
    }

    /** One command in flight. */
    @Benchmark
    public long one()
    {
        return awaitAck(offer());
    }

    /** Offers 256 commands at once, and waits until all are acknowledged. */
    @Benchmark
    @OperationsPerInvocation(MANY)
    public long many()
    {
        long last = 0;
        for (int i = 0; i < MANY; i++)
        {
            last = offer();
        }
        return awaitAck(last);
    }

    private long awaitAck(final long requestId)
    {
        while (acked < requestId)
        {
            poll();
        }
        return requestId;
    }

    /** One command in flight, appended through a future. */
    @Benchmark
    public long future() throws Exception
    {
        return node.append(command.byteArray()).get();
    }
}

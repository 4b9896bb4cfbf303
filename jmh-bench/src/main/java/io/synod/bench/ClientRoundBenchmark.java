// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.journal.Durability;
import io.synod.node.IdleMode;
import io.synod.node.NodeConfig;
import io.synod.node.SynodNode;
import io.synod.testkit.LoopbackPorts;

/**
 * Measures the time from offering a command on an embedded member to its acknowledgement. The cluster has one member,
 * no fsync and a replica thread that never sleeps, so only the handoffs between threads remain. An appender polls on
 * the caller's thread; a future involves one more thread.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 1, jvmArgsAppend = "-Dagrona.disable.bounds.checks=true")
public class ClientRoundBenchmark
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

    /**
     * Starts the member and opens a session.
     *
     * @throws IOException if there is no directory or no port for it.
     */
    @Setup
    public void launch() throws IOException
    {
        directory = new BenchDirectory();
        node = SynodNode.launch(
            NodeConfig.defaults(0, "0=127.0.0.1:" + LoopbackPorts.find(1)[0], directory.path())
                .withIdleMode(IdleMode.YIELD).withDurability(Durability.WRITTEN));
        appender = node.newAppender();
        while (!appender.isConnected())
        {
            poll();
        }
    }

    /**
     * Stops the member.
     *
     * @throws IOException if its files cannot be removed.
     */
    @TearDown
    public void close() throws IOException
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

    /** One in flight. */
    @Benchmark
    public long one()
    {
        return awaitAck(offer());
    }

    /** 256 at once, and the next when all are acknowledged. */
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

    /**
     * One in flight, appended through a future.
     *
     * @throws Exception if it was not appended.
     */
    @Benchmark
    public long future() throws Exception
    {
        return node.append(command.byteArray()).get();
    }
}

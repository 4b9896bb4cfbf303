// SPDX-License-Identifier: Apache-2.0
package io.synod.bench;

import java.io.IOException;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import picocli.CommandLine.Command;

import io.synod.AnswerHandler;
import io.synod.Consistency;
import io.synod.Querier;
import io.synod.ReplicatedStateMachine;
import io.synod.ReplicatedStateMachine.Query;
import io.synod.node.SynodNode;

/**
 * Measures the latency of a linearizable query to an embedded member, in a one-member cluster as in {@link
 * ClientRoundBenchmark}. The result is the cost of the handoffs between the polling, replica and state machine threads.
 */
@Warmup(iterations = 5, time = 1)
@Fork(value = 1, jvmArgsAppend = AverageTimeBenchmark.NO_BOUNDS_CHECKS)
public class QueryRoundBenchmark extends AverageTimeBenchmark
{
    private static final int MANY = 256;

    private final UnsafeBuffer query = new UnsafeBuffer(new byte[BatchAppender.COMMAND_LENGTH]);
    private final AnswerHandler handler =
        (queryId, sequence, buffer, offset, length) -> this.answered++;
    private BenchDirectory directory;
    private SynodNode node;
    private Querier querier;
    private long asked;
    private long answered;

    /** Answers each query with the same number. */
    private static final class Answers implements ReplicatedStateMachine
    {
        private final DirectBuffer number = new UnsafeBuffer(new byte[Long.BYTES]);

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // The benchmark sends no commands.
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply.reply(number, 0, Long.BYTES);
        }
    }

    @Setup
    public void launch() throws IOException
    {
        directory = new BenchDirectory();
        node = directory.launchNode(new Answers());
        querier = node.newQuerier();
        one();
    }

    @TearDown
    public void close()
    {
        querier.close();
        node.close();
        directory.delete();
    }

    private void poll()
    {
        if (querier.poll(handler) == 0)
        {
            YieldingIdleStrategy.INSTANCE.idle();
        }
    }

    private long ask(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            while (querier.ask(query, 0, query.capacity(), Consistency.LINEARIZABLE) < 0)
            {
                poll();
            }
        }
        asked += count;
        while (answered < asked)
        {
            poll();
        }
        return answered;
    }

    /** One query at a time. */
    @Benchmark
    public long one()
    {
        return ask(1);
    }

    /** Sends 256 queries at once, and waits until all are answered. */
    @Benchmark
    @OperationsPerInvocation(MANY)
    public long many()
    {
        return ask(MANY);
    }

    /** One query at a time, through a future. */
    @Benchmark
    public byte[] future() throws Exception
    {
        return node.query(query.byteArray(), Consistency.LINEARIZABLE).get();
    }
}

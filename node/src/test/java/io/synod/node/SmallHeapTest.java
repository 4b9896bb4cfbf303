// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

/** Each use of a client would fill a heap of 64 MiB, or as much direct memory, if a queue had no limit in bytes. */
@Tag("once")
@Tag("slow")
final class SmallHeapTest
{
    private static final int MIB = 1 << 20;

    @TempDir
    private static Path directory;
    private static TestCluster cluster;

    enum Use
    {
        SLOW_CALLBACKS_OF_COMMANDS, SLOW_CALLBACKS_OF_QUERIES, CALLBACKS_THAT_WAIT, A_CALLBACK_THAT_APPENDS,
        MANY_PRODUCERS, LOOKUPS_WITHOUT_A_LEADER
    }

    /** Responds with as many bytes as the request asks for. */
    private static final class Inflater implements ReplicatedStateMachine
    {
        private final UnsafeBuffer zeros = new UnsafeBuffer(new byte[MIB]);

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            reply.reply(zeros, 0, command.buffer().getInt(command.offset(), ByteOrder.BIG_ENDIAN));
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply.reply(zeros, 0, query.buffer().getInt(query.offset(), ByteOrder.BIG_ENDIAN));
        }
    }

    /** The program of the child process. */
    static final class Child
    {
        private Child()
        {
        }

        /** The arguments are the {@link Use} and the members. */
        public static void main(final String[] args) throws Exception
        {
            try (SynodClient client = SynodClient.builder(args[1]).connect())
            {
                switch (Use.valueOf(args[0]))
                {
                    case SLOW_CALLBACKS_OF_COMMANDS -> withSlowCallbacks(() -> client.submit(asking(MIB / 2)));
                    case SLOW_CALLBACKS_OF_QUERIES ->
                        withSlowCallbacks(() -> client.query(asking(MIB / 2), Consistency.LINEARIZABLE));
                    case CALLBACKS_THAT_WAIT -> waitInCallbacks(client);
                    case A_CALLBACK_THAT_APPENDS -> appendInCallback(client);
                    case MANY_PRODUCERS -> useManyProducers(client);
                    default -> lookUpTheEnd(client);
                }
            }
        }
    }

    private static byte[] asking(final int length)
    {
        return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
    }

    private static <T> T call(final Callable<T> action)
    {
        try
        {
            return action.call();
        }
        catch (final Exception ex)
        {
            throw new CompletionException(ex);
        }
    }

    /** Attaches the callback while the request is in flight, so that it does not run on this thread. */
    private static CompletableFuture<Void> withCallback(
        final Callable<CompletableFuture<byte[]>> request, final Runnable callback) throws Exception
    {
        final Thread caller = Thread.currentThread();
        return request.call().thenRun(() ->
        {
            if (Thread.currentThread() != caller)
            {
                callback.run();
            }
        });
    }

    private static void awaitCallbacks(
        final int count, final Callable<CompletableFuture<byte[]>> request, final Runnable callback) throws Exception
    {
        final CompletableFuture<?>[] all = new CompletableFuture<?>[count];
        for (int i = 0; i < count; i++)
        {
            all[i] = withCallback(request, callback);
        }
        Bus.get(CompletableFuture.allOf(all));
    }

    /** The first callbacks block until several threads have taken over, which takes seconds. */
    private static void withSlowCallbacks(final Callable<CompletableFuture<byte[]>> request) throws Exception
    {
        final CountDownLatch started = new CountDownLatch(25);
        awaitCallbacks(200, request, () ->
        {
            started.countDown();
            TestCluster.await(started);
        });
    }

    /** The responses back up, but the callbacks cannot return before their own commands are sent. */
    private static void waitInCallbacks(final OrderedLog log) throws Exception
    {
        awaitCallbacks(300, () -> log.submit(asking(MIB / 16)), () -> call(() -> log.submit(asking(0)).get()));
    }

    private static void appendInCallback(final OrderedLog log) throws Exception
    {
        final byte[] command = new byte[MIB];
        final AtomicBoolean hasRun = new AtomicBoolean();
        while (!hasRun.get())
        {
            awaitCallbacks(1, () -> log.submit(asking(0)), () ->
            {
                hasRun.set(true);
                IntStream.range(0, 100).mapToObj(i -> call(() -> log.append(command))).toList()
                    .forEach(CompletableFuture::join);
            });
        }
    }

    private static void useManyProducers(final OrderedLog log) throws Exception
    {
        final List<CompletableFuture<LogProducer>> producers =
            IntStream.range(0, 50).mapToObj(i -> log.openProducer("producer" + i)).toList();
        final List<CompletableFuture<Long>> appends = new ArrayList<>();
        for (final CompletableFuture<LogProducer> producer : producers)
        {
            appends.add(Bus.get(producer).append(1, new byte[MIB]));
        }
        appends.forEach(CompletableFuture::join);
    }

    private static void lookUpTheEnd(final OrderedLog log)
    {
        CompletableFuture<Long> end = log.endSequence();
        while (!end.isDone())
        {
            end = log.endSequence();
        }
        assertInstanceOf(RejectedExecutionException.class, Bus.failureOf(end));
    }

    @BeforeAll
    static void start()
    {
        cluster = new TestCluster(directory, 1, id -> new Inflater());
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(cluster);
    }

    @ParameterizedTest
    @EnumSource
    void theQueuesFit(final Use use) throws Exception
    {
        final JavaProcess child = new JavaProcess("the application", directory.resolve(use + ".txt"));
        child.start(JavaProcess.small(List.of("-Xmx64m", "-XX:+ExitOnOutOfMemoryError"), Child.class, use.name(),
            use == Use.LOOKUPS_WITHOUT_A_LEADER ? TestCluster.membersOn(TestCluster.freePorts(1)) : cluster.members()));
        try
        {
            child.expectExit();
            assertEquals(0, child.awaitExitCode(2 * Bus.LONG.toSeconds()), child::output);
        }
        finally
        {
            child.kill();
        }
    }
}

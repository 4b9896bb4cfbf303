// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import org.agrona.CloseHelper;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;

import static org.junit.jupiter.api.Assertions.assertThrows;

/** A cluster of one member with a client, for tests of the ways to read. */
final class Bus implements AutoCloseable
{
    static final Duration LONG = Duration.ofSeconds(60);
    static final CommandHandler IGNORE = (sequence, timeNs, sessionId, buffer, offset, length) ->
    {
    };

    /** Where a test reads. */
    enum Side
    {
        NODE, CLIENT
    }

    final TestCluster cluster;
    final SynodNode node;
    final SynodClient client;

    Bus(final Path directory)
    {
        this(directory, null, UnaryOperator.identity());
    }

    Bus(final Path directory, final ReplicatedStateMachine machine, final UnaryOperator<NodeSetup> setup)
    {
        cluster = new TestCluster(directory, 1, id -> machine, setup);
        node = cluster.node(0);
        client = SynodClient.builder(cluster.members()).connect();
    }

    OrderedLog log(final Side side)
    {
        return side == Side.NODE ? node : client;
    }

    /** Appends the texts, and returns the last sequence. */
    long append(final String... texts) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (final String text : texts)
        {
            last = node.append(text, Codec.utf8());
        }
        return get(last);
    }

    /** Appends commands of zeros, and returns the last sequence. */
    long fill(final int count, final int length) throws Exception
    {
        final byte[] command = new byte[length];
        CompletableFuture<Long> last = null;
        for (int i = 0; i < count; i++)
        {
            last = node.append(command);
        }
        return get(last);
    }

    static <T> T get(final Future<T> future) throws Exception
    {
        return future.get(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    static Throwable failureOf(final Future<?> future)
    {
        return assertThrows(ExecutionException.class, () -> get(future)).getCause();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client, cluster);
    }
}

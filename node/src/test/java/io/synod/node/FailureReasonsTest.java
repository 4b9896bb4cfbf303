// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Failures have the documented types, and carry a reason. */
final class FailureReasonsTest
{
    private static final byte[] COMMAND = {1};

    @TempDir
    private Path directory;

    private static void assertFailure(
        final Throwable thrown, final Class<?> type, final Reason reason, final boolean isRetrySafe)
    {
        assertInstanceOf(type, thrown instanceof ExecutionException ? thrown.getCause() : thrown);
        final SynodFailure failure = SynodException.failureOf(thrown).orElseThrow();
        assertEquals(reason, failure.reason());
        assertEquals(isRetrySafe, failure.isRetrySafe());
    }

    private static Throwable failureOf(final CompletableFuture<?> future)
    {
        return assertThrows(ExecutionException.class, () -> future.get(1, TimeUnit.MINUTES));
    }

    @Test
    void ofANodeWithoutAStateMachine() throws Exception
    {
        final SynodNode node;
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            node = cluster.node(0);
            assertFailure(failureOf(node.query(COMMAND, Consistency.LOCAL)),
                IllegalStateException.class, Reason.NO_STATE_MACHINE, true);
            assertFailure(failureOf(node.submit(COMMAND)), UnknownOutcomeException.class, Reason.RESULT_LOST, false);
            assertFailure(failureOf(node.append(new byte[node.setup().maxCommandLength() + 1])),
                IllegalArgumentException.class, Reason.TOO_LONG, true);
        }
        assertFailure(assertThrows(Exception.class, node::newAppender),
            IllegalStateException.class, Reason.CLOSED, true);
    }

    @Test
    void ofAStateMachineThatThrows() throws Exception
    {
        final ReplicatedStateMachine machine = (command, reply) ->
        {
            throw new ArithmeticException("thrown on purpose");
        };
        try (TestCluster cluster = new TestCluster(directory, 1, memberId -> machine))
        {
            final SynodNode node = cluster.node(0);
            assertFailure(failureOf(node.query(COMMAND, Consistency.LOCAL)),
                IllegalStateException.class, Reason.QUERY_FAILED, true);
            assertFailure(assertThrows(Exception.class, () -> node.releaseThrough(1)),
                IllegalStateException.class, Reason.MISUSE, true);
            assertEquals(false, SynodException.failureOf(failureOf(node.submit(COMMAND))).orElseThrow().isRetrySafe());
            TestCluster.await("the fault", () -> node.fault() != null);
            assertFailure(assertThrows(Exception.class, node::newAppender),
                IllegalStateException.class, Reason.FAULTED, true);
        }
    }

    @Test
    void ofAClientWithoutACluster()
    {
        CompletableFuture<Long> last;
        final CompletableFuture<Long> first;
        final CompletableFuture<byte[]> query;
        try (SynodClient client = SynodClient.builder(TestCluster.membersOn(TestCluster.freePorts(1))).connect())
        {
            query = client.queryAsync(COMMAND, Consistency.LOCAL);
            first = client.appendAsync(COMMAND);
            do
            {
                last = client.appendAsync(COMMAND);
            }
            while (!last.isDone());
            client.abort();
        }
        assertFailure(failureOf(last), RejectedExecutionException.class, Reason.BACK_PRESSURED, true);
        assertFailure(failureOf(first), IllegalStateException.class, Reason.CLOSED, true);
        assertFailure(failureOf(query), RuntimeException.class, Reason.CLOSED, true);
    }

    @Test
    void ofAClientBuilder()
    {
        final ClientBuilder builder = SynodClient.builder("0=127.0.0.1:20110").option("times.memberTimeout", "7s");
        assertEquals(TimeUnit.SECONDS.toNanos(7), builder.config().times().memberTimeoutNs());

        final Exception misspelled = assertThrows(Exception.class, builder.option("clustername", "x")::config);
        assertFailure(misspelled, ConfigException.class, Reason.INVALID_CONFIG, true);
        assertTrue(misspelled.getMessage().contains("did you mean clusterName?"), misspelled::getMessage);
        assertThrows(ConfigException.class,
            SynodClient.builder("0=127.0.0.1:20110").keys(directory.resolve("missing"))::connect);
    }

    @Test
    void everyCodeOfAnAppenderHasAReason()
    {
        final long unassigned = -7;
        for (long code = Appender.NOT_CONNECTED; code >= Appender.REPLACED; code--)
        {
            if (code != unassigned)
            {
                assertEquals(code != Appender.UNKNOWN, SynodException.of(code).isRetrySafe());
            }
        }
        assertThrows(IllegalArgumentException.class, () -> SynodException.of(Appender.PENDING));
        assertEquals(Optional.empty(), SynodException.failureOf(null));
        assertEquals(Optional.empty(), SynodException.failureOf(new ExecutionException(new IllegalStateException())));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Appender;
import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state machine that throws at commands of three bytes. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class StateMachineFaultTest
{
    private static final long AT_ONCE_NS = 5_000_000_000L;

    @TempDir
    private Path directory;

    /** Counts what it has applied. */
    private static ReplicatedStateMachine machine(final AtomicLong applied)
    {
        return (command, reply) ->
        {
            if (command.length() == 3)
            {
                throw new IllegalArgumentException("cannot read this command");
            }
            applied.incrementAndGet();
        };
    }

    @Test
    void everyCallOfANodeThatHasEndedNamesTheFaultAtOnce() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, i -> machine(new AtomicLong())))
        {
            // given: what was opened before
            final SynodNode node = cluster.node(0);
            final Appender appender = node.newAppender();
            assertEquals(1, node.append(new byte[1]).get());

            // when
            final CompletableFuture<Long> poison = node.append(new byte[3]);
            TestCluster.await("it ends", () -> node.fault() != null);
            final long endedNs = System.nanoTime();

            // then
            final StateMachineFault fault = assertInstanceOf(StateMachineFault.class, node.fault());
            assertEquals(2, fault.sequence());
            assertInstanceOf(IllegalArgumentException.class, fault.getCause());
            assertSame(fault, assertThrows(AgentTerminationException.class, () -> poll(appender)).getCause());
            assertSame(fault, assertThrows(IllegalStateException.class, node::newAppender).getCause());
            assertSame(fault, appendFailure(node).getCause());
            // It was decided; whether that was told before the end is a matter of luck.
            assertTrue(poison.handle((sequence, reason) -> reason == null ? sequence == 2 : reason.getCause() == fault)
                .get());
            assertTrue(System.nanoTime() - endedNs < AT_ONCE_NS, "at once");
        }
    }

    /** Code that catches an InterruptedException usually sets the interrupt again. */
    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void anInterruptThatTheMachineLeavesBehindStopsNoThread(final boolean isShort) throws Exception
    {
        final AtomicLong applied = new AtomicLong();
        final ReplicatedStateMachine machine = new ReplicatedStateMachine()
        {
            @Override
            public void onCommand(final Command command, final Reply reply)
            {
                applied.incrementAndGet();
                Thread.currentThread().interrupt();
            }

            @Override
            public boolean isShort(final Command command)
            {
                return isShort;
            }
        };
        try (TestCluster cluster = new TestCluster(directory, 1, i -> machine))
        {
            for (int i = 0; i < 20; i++)
            {
                cluster.node(0).submit(new byte[1]).get();
            }
            assertEquals(20, applied.get());
            assertNull(cluster.node(0).fault());
        }
    }

    private static void poll(final Appender appender)
    {
        appender.poll(TestCluster.NOBODY);
    }

    /** By the future, or by the call. */
    private static Throwable appendFailure(final SynodNode node) throws InterruptedException
    {
        try
        {
            node.append(new byte[1]).get();
            throw new AssertionError("appended to a node that has ended");
        }
        catch (final ExecutionException ex)
        {
            return ex.getCause();
        }
        catch (final IllegalStateException ex)
        {
            return ex;
        }
    }

    @Test
    void goesOnWithoutTheCommandThatAllMembersSkip() throws Exception
    {
        final AtomicLong[] applied = { new AtomicLong(), new AtomicLong(), new AtomicLong() };
        final CountDownLatch atPoison = new CountDownLatch(3);
        try (TestCluster cluster = new TestCluster(directory, 3, i -> (command, reply) ->
        {
            if (command.length() == 3)
            {
                // If two members ended at once, the third might never learn that the command was decided.
                atPoison.countDown();
                TestCluster.await(atPoison);
            }
            machine(applied[i]).onCommand(command, reply);
        }))
        {
            // given: a command that ends all members
            assertEquals(1, cluster.node(0).append(new byte[1]).get());
            assertNotNull(cluster.node(0).append(new byte[3]));
            for (int i = 0; i < 3; i++)
            {
                final SynodNode node = cluster.node(i);
                TestCluster.await("all end", () -> node.fault() != null);
            }

            // when: as the message says
            for (int i = 0; i < 3; i++)
            {
                cluster.stop(i);
                skip(i, "2");
                applied[i].set(0);
            }
            for (int i = 0; i < 3; i++)
            {
                cluster.start(i);
            }

            // then
            assertEquals(3, cluster.node(1).append(new byte[1]).get());
            TestCluster.await("all apply the rest", () ->
                applied[0].get() == 2 && applied[1].get() == 2 && applied[2].get() == 2);
        }
    }

    private void skip(final int memberId, final String line) throws IOException
    {
        Files.writeString(directory.resolve("member" + memberId).resolve("skipped"), line);
    }

    @Test
    void aMemberThatSkipsAloneIsStopped() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, i -> machine(new AtomicLong())))
        {
            assertEquals(1, cluster.node(0).append(new byte[1]).get());
            cluster.stop(2);
            skip(2, "1");
            cluster.start(2);

            // Members tell their digests once, when they have changed: it may miss some while it starts.
            final SynodNode other = cluster.node(2);
            while (other.fault() == null)
            {
                cluster.node(0).append(new byte[1]).get();
            }
            assertInstanceOf(DivergenceFault.class, other.fault());
        }
    }
}

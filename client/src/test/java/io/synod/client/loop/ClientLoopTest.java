// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.agrona.LangUtil;
import org.junit.jupiter.api.Test;

import io.synod.client.ClientCore;
import io.synod.transport.aeron.CommandChannel;
import io.synod.transport.aeron.ControlledFrameHandler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ClientLoopTest
{
    private static final long MS = 1_000_000;

    private final FakeTransport transport = new FakeTransport();
    private final ClientLoop loop = transport.newLoop();

    private final class Task extends LoopTask
    {
        private int visits;
        private boolean isBusy;
        private Runnable action = () -> {};
        private Throwable failure;
        private Throwable openFailure;

        private Task()
        {
            super(ClientLoopTest.this.loop);
            signal();
        }

        @Override
        protected void onTime(final long nowNs)
        {
            assertEquals(transport.nowNs, nowNs);
        }

        @Override
        protected int work(final long nowNs)
        {
            visits++;
            if (connection == null)
            {
                loop.connect(this, null);
            }
            action.run();
            return 0;
        }

        @Override
        protected boolean isBusy()
        {
            return isBusy;
        }

        @Override
        protected void onFailure(final Throwable cause)
        {
            failure = cause;
        }

        @Override
        protected void onOpenFailure(final Throwable cause)
        {
            openFailure = cause;
        }
    }

    private record SilentStream(Runnable onClose) implements CommandChannel
    {
        @Override
        public int streamId()
        {
            return 2;
        }

        @Override
        public boolean isOpen()
        {
            return true;
        }

        @Override
        public int poll(final ControlledFrameHandler handler, final int fragmentLimit)
        {
            return 0;
        }

        @Override
        public long datagrams(final int memberId)
        {
            return 0;
        }

        @Override
        public long commandBytes(final int memberId)
        {
            return 0;
        }

        @Override
        public void close()
        {
            onClose.run();
        }
    }

    private void settle()
    {
        while (loop.doWork() > 0)
        {
            assertTrue(transport.opened < 10);
        }
    }

    private void pass(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            transport.nowNs += MS;
            settle();
        }
    }

    @Test
    void onlyTasksWithWorkOrATimerAreVisited()
    {
        final List<Task> idle = Stream.generate(Task::new).limit(1000).toList();
        final Task busy = new Task();
        busy.isBusy = true;
        settle();
        idle.forEach(task -> task.visits = 0);
        busy.visits = 0;

        idle.get(0).signal();
        pass(1000);

        assertEquals(11, idle.get(0).visits);
        assertEquals(10, idle.get(1).visits);
        assertEquals(1000, busy.visits);
    }

    @Test
    void theLoopSaysWhenItMustRunNext()
    {
        assertEquals(Long.MAX_VALUE, loop.idleNs(0));
        final Task task = new Task();
        assertEquals(0, loop.idleNs(0));
        settle();
        assertEquals(50 * MS, loop.idleNs(0));
        assertTrue(loop.isResting());

        task.isBusy = true;
        task.signal();
        settle();
        assertEquals(MS, loop.idleNs(0));
        assertFalse(loop.isResting());
    }

    @Test
    void anErrorFailsOnlyItsTask()
    {
        final Error error = new StackOverflowError();
        final Task failing = new Task();
        final Task other = new Task();
        failing.action = () -> LangUtil.rethrowUnchecked(error);
        settle();

        assertSame(error, failing.failure);
        assertTrue(failing.isFinished());
        assertNull(other.failure);
        assertEquals(1, loop.connections.count());
    }

    @Test
    void lostChannelsAreReopenedAndConnectionsGetNewIds()
    {
        final Task task = new Task();
        settle();
        final long id = task.connection.connectionId();

        transport.isLost = true;
        pass(1);
        pass(1);

        assertEquals(List.of(2, 1), List.of(transport.opened, transport.closed));
        assertNotEquals(id, task.connection.connectionId());
        assertNull(task.failure);
    }

    @Test
    void aFullHeapDoesNotLeaveTheChannelsHalfClosed()
    {
        final AtomicInteger closes = new AtomicInteger();
        transport.commands = () -> new SilentStream(() ->
        {
            if (closes.incrementAndGet() == 2)
            {
                throw new OutOfMemoryError();
            }
        });
        final List<Task> readers = List.of(new Task(), new Task());
        settle();
        readers.forEach(reader -> reader.connection.openCommands(ClientConnection.Stream.DEDICATED));

        transport.isLost = true;
        loop.doWork();
        // The full heap was also what had made the transport fail.
        transport.isLost = false;
        pass(2);

        assertEquals(List.of(2, 1), List.of(transport.opened, transport.closed));
    }

    @Test
    void aStepDoesNotWaitForOpeningAndAFailedAttemptIsRepeated()
    {
        transport.opening = new CompletableFuture<>();
        final Task task = new Task();
        pass(200);
        assertTrue(task.visits > 1);

        final RuntimeException failure = new IllegalStateException("no such host");
        transport.opening.completeExceptionally(failure);
        transport.opening = null;
        settle();
        assertSame(failure, task.openFailure);
        assertSame(failure, assertThrows(IllegalStateException.class, loop::refuseIfStopped));

        pass(500);
        loop.refuseIfStopped();
        assertEquals(2, transport.opened);
    }

    @Test
    void theChannelsCloseWithTheLastConnection()
    {
        final Task task = new Task();
        settle();
        assertFalse(loop.isIdle());

        task.action = task::finish;
        task.signal();
        settle();

        assertEquals(1, transport.closed);
        assertTrue(loop.isIdle());
    }

    @Test
    void aLoopThatHasEndedFailsEveryTaskWithoutAStep()
    {
        final Throwable fault = new IllegalStateException("the disk has failed");
        final Task connected = new Task();
        settle();
        final Task signalled = new Task();

        loop.end(fault);
        final AtomicReference<Throwable> late = new AtomicReference<>();
        final RemoteAppender appender = new RemoteAppender(
            new LogEndpoint(loop, null, task -> null, 0), RemoteAppender.Kind.APPENDER, closed -> late.set(fault));

        assertSame(fault, connected.failure);
        assertSame(fault, signalled.failure);
        assertSame(fault, assertThrows(RuntimeException.class, () -> appender.poll(ClientCore.NO_COMMANDS)).getCause());
        appender.close();
        assertSame(fault, late.get());
        assertTrue(loop.isIdle());
    }
}

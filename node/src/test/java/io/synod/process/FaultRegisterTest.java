// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.support.FaultStop;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Faults that leave no memory to tell them. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FaultRegisterTest
{
    private static final IdleStrategy IDLE = new YieldingIdleStrategy();

    private final Error noHeap = new OutOfMemoryError("Java heap space");
    private final Error busError =
        new InternalError("a fault occurred in a recent unsafe memory access operation in compiled Java code");

    /** Cannot be written for the first few times. */
    private static final class ErrorLog implements ErrorHandler
    {
        private final Error problem;
        private final AtomicInteger problemsLeft;
        private final CountDownLatch written = new CountDownLatch(1);

        private ErrorLog(final Error problem, final int problems)
        {
            this.problem = problem;
            problemsLeft = new AtomicInteger(problems);
        }

        @Override
        public void onError(final Throwable error)
        {
            if (problemsLeft.getAndDecrement() > 0)
            {
                throw problem;
            }
            written.countDown();
        }
    }

    private final AtomicCounter counter = new CountersManager(
        new UnsafeBuffer(new byte[1 << 12]), new UnsafeBuffer(new byte[1 << 10])).newCounter("errors");

    private FaultRegister faults;

    private FaultRegister faults(final ErrorLog log)
    {
        faults = new FaultRegister(log, counter, "synod-fault-test");
        faults.start();
        return faults;
    }

    @AfterEach
    void close()
    {
        CloseHelper.close(faults);
    }

    @Test
    void aFaultIsSetAndToldAlthoughItCannotBeWrittenDown() throws InterruptedException
    {
        final ErrorLog log = new ErrorLog(noHeap, 3);
        final CountDownLatch told = new CountDownLatch(1);
        faults(log).onFault(told::countDown);

        faults.onError(noHeap);

        assertInstanceOf(OutOfMemoryError.class, faults.fault());
        assertSame(noHeap, faults.fault().getCause());
        assertTrue(faults.fault().getMessage().contains("-Xmx"), faults.fault().getMessage());
        assertTrue(told.await(10, TimeUnit.SECONDS));
        assertTrue(log.written.await(10, TimeUnit.SECONDS), "written when there is memory");
        while (counter.get() != 1)
        {
            IDLE.idle();
        }
    }

    @Test
    void aMappedFileThatCannotBeWrittenIsNamedAsTheReason()
    {
        faults(new ErrorLog(busError, Integer.MAX_VALUE)).onError(busError);

        assertSame(busError, faults.fault().getCause());
        assertTrue(faults.fault().getMessage().contains("disk is full"), faults.fault().getMessage());
    }

    @Test
    void theFirstFaultCounts()
    {
        final Throwable first = new IllegalStateException("first");
        faults(new ErrorLog(noHeap, 0)).onError(first);
        faults.onError(noHeap);

        assertSame(first, faults.fault());
    }

    @Test
    void anErrorOfAnAgentOrItsIdleStrategyIsToldAndTheAgentClosed() throws InterruptedException
    {
        assertClosedAfter(noHeap, () ->
        {
            throw noHeap;
        }, NoOpIdleStrategy.INSTANCE);
        assertClosedAfter(busError, () -> 0, new IdleStrategy()
        {
            @Override
            public void idle(final int workCount)
            {
                throw busError;
            }

            @Override
            public void idle()
            {
                throw busError;
            }

            @Override
            public void reset()
            {
                throw busError;
            }
        });
    }

    private interface Step
    {
        int doWork();
    }

    private static void assertClosedAfter(final Error problem, final Step step, final IdleStrategy idleStrategy)
        throws InterruptedException
    {
        final AtomicReference<Throwable> told = new AtomicReference<>();
        final AtomicBoolean isClosed = new AtomicBoolean();
        final Agent agent = new Agent()
        {
            @Override
            public int doWork()
            {
                return step.doWork();
            }

            @Override
            public void onClose()
            {
                isClosed.set(true);
            }

            @Override
            public String roleName()
            {
                return "synod-test";
            }
        };
        final AgentRunner runner = new FaultStop(agent, idleStrategy, told::set).newRunner();
        AgentRunner.startOnThread(runner).join();

        assertSame(problem, told.get());
        assertTrue(isClosed.get());
    }
}

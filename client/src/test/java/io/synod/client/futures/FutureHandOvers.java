// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.concurrent.Agent;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.WaitCause;

/** Requests and results between callers, the thread that polls, and a thread that closes the client. */
final class FutureHandOvers
{
    private FutureHandOvers()
    {
    }

    /** Counts the futures whose callbacks are due, and runs none. */
    private static final class CountedCallbacks implements Callbacks
    {
        private final AtomicInteger count = new AtomicInteger();

        @Override
        public void add(final AppendFuture<?> future)
        {
            count.incrementAndGet();
        }

        @Override
        public void wake()
        {
            // No thread runs the callbacks.
        }

        @Override
        public boolean isInside()
        {
            return false;
        }

        @Override
        public void awaitAll(final long timeoutNs)
        {
            throw new UnsupportedOperationException("no thread runs the callbacks");
        }
    }

    /** An event loop without a thread or a timer. It keeps the last task, which an actor runs. */
    private static final class ManualLoop extends ScheduledThreadPoolExecutor
    {
        private volatile Runnable task;

        private ManualLoop()
        {
            super(0);
        }

        @Override
        public void execute(final Runnable next)
        {
            task = next;
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
            final Runnable timer, final long delay, final long interval, final TimeUnit unit)
        {
            return null;
        }

        private Runnable take()
        {
            final Runnable taken = task;
            task = null;
            return taken;
        }
    }

    private static RequestQueue queue(final Callbacks callbacks)
    {
        final ClientContext context = new ClientContext(callbacks);
        return new RequestQueue(context, new CommandLedger(context), () -> WaitCause.CONNECTING, () -> {});
    }

    private static CompletableFuture<Long> append(final RequestQueue queue)
    {
        return queue.tryAdd(Request.command(new byte[1], io.synod.client.futures.Outcome.SEQUENCE));
    }

    /** The result is whether the future has failed, and how often its callbacks were queued. */
    @JCStressTest
    @Outcome(id = "1, 1", expect = Expect.ACCEPTABLE, desc = "one of the two threads fails the request")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the caller waits forever, or both threads fail the request")
    @State
    public static class AppendAgainstClose
    {
        private final CountedCallbacks callbacks = new CountedCallbacks();
        private final RequestQueue queue = queue(callbacks);
        private CompletableFuture<Long> future;

        @Actor
        public void caller()
        {
            future = append(queue);
        }

        @Actor
        public void closer()
        {
            queue.close(null);
        }

        @Arbiter
        public void check(final II_Result result)
        {
            result.r1 = future.isCompletedExceptionally() ? 1 : 0;
            result.r2 = callbacks.count.get();
        }
    }

    /** The first request of a named log, while the thread of the main log stops. */
    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the request fails")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the caller waits forever")
    @State
    public static class AppendAgainstEndOfParent
    {
        private final Throwable fault = new IllegalStateException("the node has stopped");
        private final ChildClients children = new ChildClients(() -> {});
        private final ClientContext context = new ClientContext(new CountedCallbacks());
        private final FutureClient child =
            new FutureClient(() -> null, client -> children.add(client, 0), context, new CommandLedger(context));
        private CompletableFuture<Long> future;

        @Actor
        public void caller()
        {
            future = append(child.commands());
        }

        @Actor
        public void parent()
        {
            children.end(fault);
        }

        @Arbiter
        public void check(final Z_Result result)
        {
            result.r1 = future.isCompletedExceptionally();
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the call fails")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the caller waits forever")
    @State
    public static class AdminCallAgainstClose
    {
        private final AdminQueue queue = new AdminQueue();
        private CompletableFuture<Void> future;

        @Actor
        public void caller()
        {
            future = queue.add(new AdminCall(requests -> {}, connection -> false));
        }

        @Actor
        public void closer()
        {
            queue.close(null);
        }

        @Arbiter
        public void check(final Z_Result result)
        {
            result.r1 = future.isCompletedExceptionally();
        }
    }

    /** The node reports a fault while another thread closes the client without one. */
    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the fault is kept")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the close has erased the fault")
    @State
    public static class FaultAgainstClose
    {
        private final Throwable fault = new IllegalStateException("the node has stopped");
        private final RequestQueue queue = queue(new CountedCallbacks());

        @Actor
        public void node()
        {
            queue.close(fault);
        }

        @Actor
        public void closer()
        {
            queue.close(null);
        }

        @Arbiter
        public void check(final Z_Result result)
        {
            result.r1 = queue.hasFailed();
        }
    }

    /** The result is what a waiting thread gets, and what a callback gets: the sequence 7, or -1 if cancelled. */
    @JCStressTest
    @Outcome(id = { "7, 7", "-1, -1" }, expect = Expect.ACCEPTABLE, desc = "both get the first outcome")
    @Outcome(expect = Expect.FORBIDDEN, desc = "they disagree, or the callback has not run")
    @State
    public static class ResultAgainstCancel
    {
        private final AppendFuture<Integer> future =
            new AppendFuture<>(AppendFuture.Owner.NONE, () -> WaitCause.CONNECTING);
        private final CompletableFuture<Integer> callback = future.exceptionally(failure -> -1);

        @Actor
        public void ioThread()
        {
            future.settle(7, null);
            future.runCallbacks();
        }

        @Actor
        public void caller(final II_Result result)
        {
            result.r1 = future.cancel(false) ? -1 : future.join();
        }

        @Arbiter
        public void check(final II_Result result)
        {
            result.r2 = callback.getNow(0);
        }
    }

    /**
     * A caller adds work while an event loop starts a step that was already due. The result is whether that step saw
     * the work, and whether another step is due.
     */
    @JCStressTest
    @Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "the work waits for the loop's timer")
    @Outcome(expect = Expect.ACCEPTABLE, desc = "a step finds the work")
    @State
    public static class WakeAgainstStep
    {
        private final ManualLoop loop = new ManualLoop();
        private final AtomicBoolean hasWork = new AtomicBoolean();
        private final Polled polled;
        private final Runnable step;
        private boolean hasSeenWork;

        public WakeAgainstStep()
        {
            polled = new LoopPolling(loop).start(new Observer(), () -> true, failure -> {});
            // The first task starts the agent, and schedules a step.
            loop.take().run();
            step = loop.take();
        }

        @Actor
        public void eventLoop()
        {
            step.run();
        }

        @Actor
        public void caller()
        {
            hasWork.setRelease(true);
            polled.wake();
        }

        @Arbiter
        public void check(final ZZ_Result result)
        {
            result.r1 = hasSeenWork;
            result.r2 = loop.take() != null;
        }

        private final class Observer implements Agent
        {
            @Override
            public int doWork()
            {
                hasSeenWork = hasWork.getAcquire();
                return 0;
            }

            @Override
            public String roleName()
            {
                return "observer";
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

import io.synod.client.loop.AdminCall;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.FakeTransport;
import io.synod.client.loop.WaitCause;

/** Requests and results between callers, the loop, and a thread that closes the client. */
final class FutureHandOvers
{
    /** Takes no step. */
    private static final ClientLoop LOOP = new FakeTransport().newLoop();

    private FutureHandOvers()
    {
    }

    /** Counts the futures whose callbacks are due, and runs none. */
    private static final class CountedCallbacks implements Callbacks
    {
        private final AtomicInteger count = new AtomicInteger();

        @Override
        public void add(final Due future)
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

    private static RequestQueue queue(final Callbacks callbacks)
    {
        final ClientContext context = new ClientContext(LOOP, callbacks);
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

    /** The first request of a named log, while the node stops. */
    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the request fails")
    @Outcome(expect = Expect.FORBIDDEN, desc = "the caller waits forever")
    @State
    public static class AppendAgainstEndOfParent
    {
        private final Throwable fault = new IllegalStateException("the node has stopped");
        private final ClientContext context =
            new ClientContext(new FakeTransport().newLoop(), new CountedCallbacks());
        private final FutureClient child =
            new FutureClient(task -> null, 0, context, new CommandLedger(context));
        private CompletableFuture<Long> future;

        @Actor
        public void caller()
        {
            future = append(child.commands());
        }

        @Actor
        public void parent()
        {
            context.end(fault);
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

    /** The result is how often the continuation has run, and what a callback has got. */
    @JCStressTest
    @Outcome(id = "1, 7", expect = Expect.ACCEPTABLE, desc = "one thread runs it, and the callbacks follow")
    @Outcome(expect = Expect.FORBIDDEN, desc = "both run it, or the callbacks never run")
    @State
    public static class WaiterAgainstCallbackThread
    {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final Callbacks callbacks = Callbacks.on(tasks::add);
        private final AtomicInteger runs = new AtomicInteger();
        private final Request<Integer> request = Request.command(new byte[1], io.synod.client.futures.Outcome.continued(
            (answer, failure) -> CompletableFuture.completedFuture(6 + runs.incrementAndGet())));
        private final Continuation<Integer> continuation;
        private final CompletableFuture<Integer> callback;

        public WaiterAgainstCallbackThread()
        {
            request.future = new AppendFuture<>(AppendFuture.Owner.NONE, () -> WaitCause.CONNECTING);
            callback = request.future.thenApply(value -> value);
            continuation = new Continuation<>(
                request, new byte[0], null, new QueueCapacity(new ClientContext(LOOP, callbacks)), callbacks);
            request.future.defer(continuation);
        }

        @Actor
        public void waiter()
        {
            request.future.runContinuation();
        }

        @Actor
        public void callbackThread()
        {
            continuation.runCallbacks();
        }

        @Arbiter
        public void check(final II_Result result)
        {
            tasks.forEach(Runnable::run);
            result.r1 = runs.get();
            result.r2 = callback.getNow(0);
        }
    }
}

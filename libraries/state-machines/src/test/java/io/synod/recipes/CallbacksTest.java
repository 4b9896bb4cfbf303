// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.store.WatchListener;

import static io.synod.recipes.TestCluster.bytes;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Code of the program that a recipe calls, and that throws anything or closes what calls it. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(TestCluster.class)
class CallbacksTest
{
    private static final int SECONDS = 20;
    private static final long SOON_NS = TimeUnit.SECONDS.toNanos(3);

    private final BlockingQueue<Throwable> printed = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(task ->
    {
        final Thread thread = new Thread(task, "listens");
        thread.setUncaughtExceptionHandler((at, thrown) -> printed.add(thrown));
        return thread;
    });
    private Store store;
    /** Calls listeners on the thread above. */
    private Store watched;

    @BeforeEach
    void open()
    {
        store = Store.on(TestCluster.node());
        watched = Store.on(TestCluster.node(), executor, System::nanoTime);
    }

    @AfterEach
    void close()
    {
        store.close();
        watched.close();
        executor.shutdown();
    }

    private String next() throws InterruptedException
    {
        return told.poll(SECONDS, TimeUnit.SECONDS);
    }

    /** Tells when it leads; then it does something else. */
    private ElectionListener leader(final String name, final Consumer<HeldLock> then)
    {
        return new ElectionListener()
        {
            @Override
            public void onElected(final HeldLock leadership)
            {
                told.add(name);
                then.accept(leadership);
            }

            @Override
            public void onLost()
            {
                // Nothing to do.
            }
        };
    }

    @Test
    void whoeverEndsWithAnErrorDoesNotLead() throws Exception
    {
        final Error thrown = new NoClassDefFoundError("com/example/Driver");
        final LeaderElection election = LeaderElection.of(watched, "error");
        try (Candidate first = election.run("first", leader("first", leadership ->
        {
            throw thrown;
        })))
        {
            assertEquals("first", next());
            assertSame(thrown, printed.poll(SECONDS, TimeUnit.SECONDS));
            try (Candidate second = LeaderElection.of(store, "error").run("second", leader("second", leadership -> {})))
            {
                String leader = next();
                while ("first".equals(leader))
                {
                    leader = next();
                }
                assertEquals("second", leader);
                resultOf(first.leave());
                resultOf(second.leave());
            }
        }
    }

    /** Runs at once what is to be run later, and says how much later. */
    private final class Hasty extends ScheduledThreadPoolExecutor
    {
        private final BlockingQueue<Long> pausesMs = new LinkedBlockingQueue<>();

        private Hasty()
        {
            super(1, task ->
            {
                final Thread thread = new Thread(task, "hasty");
                thread.setUncaughtExceptionHandler((at, thrown) -> printed.add(thrown));
                return thread;
            });
        }

        @Override
        public <T> ScheduledFuture<T> schedule(final Callable<T> task, final long delay, final TimeUnit unit)
        {
            final long delayMs = unit.toMillis(delay);
            if (delayMs > 200)
            {
                pausesMs.add(delayMs);
            }
            return super.schedule(task, 0, unit);
        }
    }

    @Test
    void whoeverCannotLeadTriesLessAndLessOften() throws Exception
    {
        final Hasty hasty = new Hasty();
        try (Store other = Store.on(TestCluster.node(), hasty, System::nanoTime))
        {
            final SingletonJob job = SingletonJob.start(other, "fails", leadership ->
            {
                throw new IOException("no disk");
            });
            final Candidate candidate = LeaderElection.of(other, "fails").run("me", leader("leads", leadership ->
            {
                throw new IllegalStateException("no database");
            }));
            final Map<Long, Integer> counts = new TreeMap<>();
            while (counts.getOrDefault(10_000L, 0) < 4)
            {
                counts.merge(hasty.pausesMs.poll(SECONDS, TimeUnit.SECONDS), 1, Integer::sum);
            }
            assertEquals(Set.of(400L, 800L, 1600L, 3200L, 6400L, 10_000L), counts.keySet());
            job.close();
            candidate.close();
        }
        finally
        {
            hasty.shutdown();
        }
    }

    /** Refuses one text, with an exception or an error. */
    private void hear(final String text)
    {
        if (text.contains("error"))
        {
            throw new StackOverflowError(text);
        }
        if (text.contains("exception"))
        {
            throw new IllegalArgumentException(text);
        }
        told.add(text);
    }

    private void hearsOn() throws InterruptedException
    {
        assertEquals("good", next());
        assertEquals("error", printed.poll(SECONDS, TimeUnit.SECONDS).getMessage());
        assertEquals("exception", printed.poll(SECONDS, TimeUnit.SECONDS).getMessage());
    }

    @Test
    void aListenerThatThrowsHearsOfTheNextAddress() throws Exception
    {
        final ServiceRegistry registry = ServiceRegistry.of(watched, "throws");
        try (LiveKeys live = registry.listen(this::hear, this::hear))
        {
            resultOf(live.started());
            for (final String address : List.of("error", "exception", "good"))
            {
                resultOf(registry.registerAsync(address));
            }
            hearsOn();
        }
    }

    @Test
    void aListenerThatThrowsHearsOfTheNextValue() throws Exception
    {
        final DistributedRegister register = DistributedRegister.of(watched, "throws");
        try (LiveKeys live = register.listen(value -> hear(value.text())))
        {
            resultOf(live.started());
            for (final String value : List.of("error", "exception", "good"))
            {
                resultOf(register.setAsync(bytes(value)));
            }
            hearsOn();
        }
    }

    @Test
    void aListenerThatThrowsHearsOfTheNextTexts() throws Exception
    {
        try (LiveConfig config = LiveConfig.of(watched, "throws"))
        {
            resultOf(config.connected());
            config.listen(texts -> hear(texts.getOrDefault("text", "none")));
            assertEquals("none", next());
            for (final String text : List.of("error", "exception", "good"))
            {
                config.set("text", text);
            }
            hearsOn();
        }
    }

    @Test
    void aCopyOfKeysFollowsThoughItsListenerThrows() throws Exception
    {
        try (LiveKeys live = LiveKeys.of(watched, KeyRange.prefix("throws/"), changes ->
            changes.forEach(change -> hear(change.now().orElseThrow().text()))))
        {
            resultOf(live.started());
            for (final String value : List.of("error", "exception", "good"))
            {
                resultOf(store.put("throws/" + value, bytes(value)));
            }
            hearsOn();
            assertEquals(3, live.all().size());
        }
    }

    @Test
    void aCopyOfKeysEndsIfItsListenerWantsToHearOfThat() throws Exception
    {
        final Error thrown = new StackOverflowError();
        final CompletableFuture<Throwable> ended = new CompletableFuture<>();
        try (LiveKeys live = LiveKeys.of(watched, KeyRange.prefix("ends/"), new WatchListener()
        {
            @Override
            public void onChanges(final List<Change> changes)
            {
                throw thrown;
            }

            @Override
            public void onEnd(final Throwable why)
            {
                ended.complete(why);
            }
        }))
        {
            assertSame(thrown, resultOf(ended));
            assertTrue(live.started().isCompletedExceptionally());
        }
    }

    /** Closes something in its own callback, and tells whether that takes long. */
    private void closeInside(final CompletableFuture<? extends AutoCloseable> own)
    {
        final long startNs = System.nanoTime();
        try
        {
            own.join().close();
            told.add(System.nanoTime() - startNs < SOON_NS ? "closed" : "closed too late");
        }
        catch (final Exception ex)
        {
            told.add(ex.toString());
        }
    }

    @Test
    void aListenerMayCloseItsCandidate() throws Exception
    {
        final CompletableFuture<Candidate> own = new CompletableFuture<>();
        final LeaderElection election = LeaderElection.of(store, "closed inside");
        own.complete(election.run("first", leader("first", leadership -> closeInside(own))));
        assertEquals("first", next());
        assertEquals("closed", next());
        final Candidate second = election.run("second", leader("second", leadership -> {}));
        assertEquals("second", next());
        second.close();
    }

    @Test
    void aJobMayCloseItself() throws Exception
    {
        final CompletableFuture<SingletonJob> own = new CompletableFuture<>();
        final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        own.complete(SingletonJob.start(store, "closed inside", leadership ->
        {
            closeInside(own);
            told.add(leadership.isHeld() ? "leads on" : "leads no longer");
            mayEnd.get();
            told.add("ends");
        }));
        assertEquals("closed", next());
        assertEquals("leads no longer", next());
        final SingletonJob second = SingletonJob.start(store, "closed inside", leadership -> told.add("second"));
        mayEnd.complete(null);
        assertEquals("ends", next(), "it was neither interrupted nor overtaken");
        assertEquals("second", next());
        second.close();
    }

    @Test
    void aListenerMayCloseItsShareOfTheWork() throws Exception
    {
        final CompletableFuture<WorkAllocation> own = new CompletableFuture<>();
        own.complete(WorkAllocation.join(store, "closed inside", 1, "me", new WorkListener()
        {
            @Override
            public void onAssigned(final int partition, final HeldLock lock)
            {
                closeInside(own);
            }

            @Override
            public void onRevoked(final int partition)
            {
                closeInside(own);
            }
        }));
        assertEquals("closed", next());
        final CompletableFuture<Void> taken = new CompletableFuture<>();
        final WorkAllocation others = WorkAllocation.join(store, "closed inside", 1, "other", new WorkListener()
        {
            @Override
            public void onAssigned(final int partition, final HeldLock lock)
            {
                taken.complete(null);
            }

            @Override
            public void onRevoked(final int partition)
            {
                // Nothing to do.
            }
        });
        resultOf(taken);
        others.close();
        assertEquals("closed", next());
    }
}

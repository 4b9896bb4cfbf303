// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.synod.machines.DirectLog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Listeners that throw what nobody expects. */
class FailingListenerTest
{
    private final OwnThread thread = new OwnThread();
    private final Store store = Store.on(new DirectLog(new StoreMachine()), thread, () -> 0);
    private final List<Throwable> uncaught = new ArrayList<>();

    /** Of the test's own thread, which may be another one than that of methods before it. */
    private void collectUncaught()
    {
        Thread.currentThread().setUncaughtExceptionHandler((at, ex) -> uncaught.add(ex));
    }

    @Test
    void aWatchEndsWithIt()
    {
        collectUncaught();
        final Error thrown = new StackOverflowError();
        final List<Throwable> ended = new ArrayList<>();
        store.watch(KeyRange.all(), 1, new WatchListener()
        {
            @Override
            public void onChanges(final List<Change> changes)
            {
                throw thrown;
            }

            @Override
            public void onEnd(final Throwable why)
            {
                ended.add(why);
            }
        });
        store.put("a", new byte[0]).join();
        thread.runTasks();
        assertEquals(List.of(thrown), ended);
    }

    @Test
    void othersHearOfALostLeaseToo()
    {
        collectUncaught();
        final Error thrown = new StackOverflowError();
        final List<String> told = new ArrayList<>();
        final CompletableFuture<Void> lost = store.sharedLease().thenAccept(lease ->
        {
            for (int i = 0; i < 10; i++)
            {
                lease.addListener(() -> told.add("told"));
                lease.addListener(() ->
                {
                    throw thrown;
                });
            }
            lease.close();
        });
        thread.runTasks();
        assertTrue(lost.isDone());
        assertEquals(10, told.size());
        assertEquals(10, uncaught.size());
        assertTrue(uncaught.stream().allMatch(ex -> ex == thrown));
    }
}

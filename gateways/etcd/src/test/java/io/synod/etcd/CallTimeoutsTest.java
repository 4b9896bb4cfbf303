// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(30)
final class CallTimeoutsTest
{
    private static final long TIMEOUT_MS = 200;

    private final CallTimeouts timeouts = new CallTimeouts(TIMEOUT_MS, TimeUnit.MILLISECONDS);

    @Test
    void endsEachCallWhenItsTimeIsOver()
    {
        final long startNs = System.nanoTime();
        final CompletableFuture<String> first = new CompletableFuture<>();
        timeouts.begin(first);
        final CompletableFuture<String> halfTime = new CompletableFuture<>();
        halfTime.completeOnTimeout("over", TIMEOUT_MS / 2, TimeUnit.MILLISECONDS).join();
        final long secondNs = System.nanoTime();
        final CompletableFuture<String> second = new CompletableFuture<>();
        timeouts.begin(second);

        // Each is checked as soon as it ends, so the second one must not end with the first.
        assertTimeout(first, startNs);
        assertTimeout(second, secondNs);
    }

    @Test
    void leavesACallThatWasAnswered()
    {
        final CompletableFuture<String> answered = new CompletableFuture<>();
        final CallTimeouts.Call call = timeouts.begin(answered);
        final CompletableFuture<String> waiting = new CompletableFuture<>();
        final long startNs = System.nanoTime();
        timeouts.begin(waiting);
        timeouts.end(call);
        timeouts.end(call);

        assertTimeout(waiting, startNs);
        assertFalse(answered.isDone(), "nobody waits for it");
    }

    @Test
    void endsCallsAfterAPauseToo()
    {
        final CompletableFuture<String> early = new CompletableFuture<>();
        timeouts.begin(early);
        assertTimeout(early, System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
        final CompletableFuture<String> late = new CompletableFuture<>();
        final long startNs = System.nanoTime();
        timeouts.begin(late);
        assertTimeout(late, startNs);
    }

    private static void assertTimeout(final CompletableFuture<String> answer, final long startNs)
    {
        final CompletionException late = assertThrows(CompletionException.class, answer::join);
        assertInstanceOf(TimeoutException.class, late.getCause());
        assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.synod.Message;

import static org.junit.jupiter.api.Assertions.assertNotNull;

/** A Flow subscriber that records its signals, and leaves the requests to the test. */
final class FlowRecorder<T> implements Flow.Subscriber<Message<T>>
{
    final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    final BlockingQueue<Message<T>> messages = new LinkedBlockingQueue<>();
    final CompletableFuture<Void> end = new CompletableFuture<>();

    Message<T> next() throws InterruptedException
    {
        final Message<T> message = messages.poll(Bus.LONG.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(message, "no message within the deadline");
        return message;
    }

    @Override
    public void onSubscribe(final Flow.Subscription opened)
    {
        subscription.complete(opened);
    }

    @Override
    public void onNext(final Message<T> message)
    {
        messages.add(message);
    }

    @Override
    public void onError(final Throwable failure)
    {
        end.completeExceptionally(failure);
    }

    @Override
    public void onComplete()
    {
        end.complete(null);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.UnknownOutcomeException;
import io.synod.store.KeyValue;
import io.synod.store.Store;

/**
 * A first-in, first-out queue of work for processes on different machines. Each element goes to one process.
 * <pre>{@code
 * DistributedQueue mails = DistributedQueue.of(store, "mails");
 * mails.put("to anna".getBytes(UTF_8));
 * try (ClaimedElement mail = mails.claim())
 * {
 *     send(mail.text());
 *     mail.done();
 * }
 * }</pre>
 * {@link #take} removes an element immediately. That is faster, but <b>the element is lost if the consumer dies</b>
 * before the work is finished. {@link #claim} keeps the element in the queue until {@link ClaimedElement#done}, so that
 * others get it after a crash: work may then be done twice, but is never lost.
 */
public final class DistributedQueue
{
    private final QueueElements elements;
    private final QueueWaiters waiters;

    private DistributedQueue(final Store store, final String prefix)
    {
        elements = new QueueElements(store, prefix);
        waiters = new QueueWaiters(store, elements);
    }

    /**
     * Returns the queue with the given name. Any thread may use it. Reuse the object: threads that wait on the same
     * instance share their requests to the cluster.
     *
     * @param store contains the queue, in the keys {@code queues/NAME//...}.
     */
    public static DistributedQueue of(final Store store, final String name)
    {
        return new DistributedQueue(store, KeyPrefixes.of("queues", name));
    }

    /**
     * Adds an element to the end of the queue.
     *
     * @param value up to {@link Store#MAX_VALUE_LENGTH} bytes.
     * @return a number that is higher than the number of every earlier element.
     * @throws InterruptedException    if this thread is interrupted while it waits. The element may have been added.
     * @throws UnknownOutcomeException if it is unknown whether the element was added.
     */
    public long put(final byte[] value) throws InterruptedException
    {
        return Outcomes.await(putAsync(value));
    }

    /** As {@link #put}, without blocking. */
    public CompletableFuture<Long> putAsync(final byte[] value)
    {
        return elements.put(value);
    }

    /**
     * Removes the first element, and waits for one if the queue is empty.
     *
     * @throws InterruptedException    if this thread is interrupted while it waits. An element that arrived at the same
     *                                 moment is put back.
     * @throws UnknownOutcomeException if it is unknown whether an element was removed. A removed element is lost.
     */
    public KeyValue take() throws InterruptedException
    {
        return Outcomes.await(takeAsync(), elements::putBack);
    }

    /**
     * Removes the first element, and waits for one up to a timeout.
     *
     * @param timeout zero to check for an element without waiting for one. If the timeout expires during a request
     *                to the cluster, the call waits up to another second for the reply.
     * @return empty on timeout.
     * @throws InterruptedException    as {@link #take()}.
     * @throws UnknownOutcomeException as {@link #take()}, and if the reply does not come within that second.
     */
    public Optional<KeyValue> take(final Duration timeout) throws InterruptedException
    {
        return waiters.next(elements::take, elements::putBack, timeout, () ->
        {
            throw new UnknownOutcomeException("the cluster did not respond within a second. If an element was taken, " +
                "it is put back when the response arrives; without a response, it is lost");
        });
    }

    /** As {@link #take()}, without blocking. Cancel the future to stop waiting. */
    public CompletableFuture<KeyValue> takeAsync()
    {
        return waiters.next(elements::take, elements::putBack);
    }

    /**
     * Claims the first unclaimed element, and waits for one if there is none. The element stays in the queue until
     * {@link ClaimedElement#done}, and becomes free again if this process dies.
     *
     * @return the element; close it after use.
     * @throws InterruptedException if this thread is interrupted while it waits. It has then claimed nothing.
     */
    public ClaimedElement claim() throws InterruptedException
    {
        return Outcomes.await(claimAsync(), this::release);
    }

    /**
     * As {@link #claim()}, but waits only up to a timeout.
     *
     * @param timeout zero to check for an element without waiting for one. If the timeout expires during a request
     *                to the cluster, the call waits up to another second for the reply.
     * @return empty on timeout.
     * @throws InterruptedException as {@link #claim()}.
     */
    public Optional<ClaimedElement> claim(final Duration timeout) throws InterruptedException
    {
        return waiters.next(elements::claim, this::release, timeout, Optional::empty);
    }

    /** As {@link #claim()}, without blocking. Cancel the future to stop waiting. */
    public CompletableFuture<ClaimedElement> claimAsync()
    {
        return waiters.next(elements::claim, this::release);
    }

    private void release(final ClaimedElement unwanted)
    {
        Outcomes.ignore(unwanted.release());
    }
}

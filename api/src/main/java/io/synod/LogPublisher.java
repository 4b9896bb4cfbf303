// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

import io.synod.failure.Reason;
import io.synod.support.Daemon;

/**
 * Publishes a log to Flow subscribers. Each subscriber has its own subscription and thread. That thread makes all calls
 * to the subscriber, and polls only for as many commands as the subscriber has requested. Rule numbers refer to the
 * Reactive Streams specification.
 */
record LogPublisher<T>(OrderedLog log, Start start, Codec<T> codec) implements Flow.Publisher<Message<T>>
{
    private static final int MAX_LIMIT = 256;
    /**
     * The timeout of a poll, and so the longest time until the subscriber's thread notices a cancellation. Cancelling
     * cannot end the poll by closing the log's subscription, because that would block.
     */
    private static final Duration WAIT = Duration.ofMillis(200);

    LogPublisher
    {
        Objects.requireNonNull(start, "start");
        Objects.requireNonNull(codec, "codec");
    }

    @Override
    public void subscribe(final Flow.Subscriber<? super Message<T>> subscriber)
    {
        new Delivery(Objects.requireNonNull(subscriber, "subscriber")).thread.start();
    }

    private final class Delivery implements Flow.Subscription
    {
        private final Thread thread = new Daemon("synod-publisher").newThread(this::run);
        private final AtomicLong demand = new AtomicLong();
        /** Null after cancellation and after the last signal (rules 1.6 and 3.13). */
        private volatile Flow.Subscriber<? super Message<T>> subscriber;
        private volatile IllegalArgumentException badRequest;
        private Subscription commands;

        private Delivery(final Flow.Subscriber<? super Message<T>> subscriber)
        {
            this.subscriber = subscriber;
        }

        @Override
        public void request(final long count)
        {
            if (count <= 0)
            {
                badRequest = new IllegalArgumentException(
                    "request(" + count + "): rule 3.9 forbids a non-positive subscription request");
                LockSupport.unpark(thread);
            }
            else if (demand.getAndAccumulate(count, (had, more) -> had + more < 0 ? Long.MAX_VALUE : had + more) == 0)
            {
                LockSupport.unpark(thread);
            }
        }

        @Override
        public void cancel()
        {
            subscriber = null;
            LockSupport.unpark(thread);
        }

        private void run()
        {
            Throwable failure = null;
            try
            {
                // Subscribe first, so that Start.now() includes any commands that onSubscribe appends.
                commands = log.subscribe(start, this::onCommand);
            }
            catch (final Throwable ex)
            {
                failure = ex;
            }
            signal(target -> target.onSubscribe(this));
            final Throwable cause = failure == null ? deliver() : failure;
            signal(cause == null ? Flow.Subscriber::onComplete : target -> target.onError(cause));
            subscriber = null;
        }

        /** Returns the failure that has ended the delivery; null if it was cancelled or the log was closed. */
        private Throwable deliver()
        {
            try (Subscription open = commands)
            {
                while (isWanted() && (demand.get() > 0 || !open.isClosed()))
                {
                    pollOrWait();
                }
                return badRequest;
            }
            catch (final Throwable ex)
            {
                return ex instanceof SynodException closed && closed.reason() == Reason.CLOSED ? null : ex;
            }
        }

        private boolean isWanted()
        {
            return subscriber != null && badRequest == null;
        }

        private void pollOrWait()
        {
            final long wanted = demand.get();
            try
            {
                if (wanted > 0)
                {
                    commands.poll((int)Math.min(wanted, MAX_LIMIT), WAIT);
                }
                else if (!Thread.interrupted())
                {
                    LockSupport.parkNanos(this, WAIT.toNanos());
                }
            }
            catch (final InterruptedException ex)
            {
                // Ignore the interrupt, which a subscriber may have left set. Only cancel() stops the delivery.
            }
        }

        private void onCommand(
            final long sequence,
            final long timeNs,
            final long sessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length)
        {
            final Message<T> message = Message.decode(codec, sequence, timeNs, sessionId, buffer, offset, length);
            demand.decrementAndGet();
            signal(target -> target.onNext(message));
            if (!isWanted())
            {
                // Ends this poll.
                commands.close();
            }
        }

        private void signal(final Consumer<Flow.Subscriber<? super Message<T>>> call)
        {
            final Flow.Subscriber<? super Message<T>> target = subscriber;
            try
            {
                if (target != null)
                {
                    call.accept(target);
                }
            }
            catch (final Throwable ex)
            {
                subscriber = null;
                System.getLogger("io.synod").log(
                    Level.ERROR, "a Flow subscriber has thrown, which cancels its subscription (rule 2.13)", ex);
            }
        }
    }
}

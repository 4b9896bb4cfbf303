// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import org.agrona.CloseHelper;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.Listener;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Opens and closes the readers of the {@link CarelessApplication}, which change what they get. For one thread. */
final class CarelessReader implements AutoCloseable
{
    private static final int MAX_LISTENERS = 4;

    private final CarelessApplication application;
    private final Random random;
    private final List<Listener> listeners = new ArrayList<>();

    CarelessReader(final CarelessApplication application, final long seed)
    {
        this.application = application;
        random = new Random(seed);
    }

    /** Checks the commands of one listener or subscription, and then misbehaves. */
    private final class Handler
    {
        private final Random choices = new Random(random.nextLong());
        private final CarelessApplication.Handle handle = application.anyLog(random);
        private final AtomicReference<AutoCloseable> own = new AtomicReference<>();
        private long next = Math.max(1, application.highestRead.get() - random.nextInt(200));

        private CommandHandler onBuffers()
        {
            return (sequence, timeNs, sessionId, buffer, offset, length) ->
                onCommand(sequence, CallLedger.fingerprint(buffer, offset, length));
        }

        private void onMessage(final Message<byte[]> message)
        {
            final long fingerprint = CallLedger.fingerprint(message.value());
            Arrays.fill(message.value(), (byte)-1);
            onCommand(message.sequence(), fingerprint);
        }

        private void onCommand(final long sequence, final long fingerprint)
        {
            application.attempt(() ->
            {
                assertEquals(next++, sequence);
                application.ledger.agree(sequence, fingerprint);
            });
            application.highestRead.accumulateAndGet(sequence, Math::max);
            final int kind = choices.nextInt(2000);
            if (kind < 20)
            {
                application.appendOne(handle, choices.nextLong(), kind == 0);
            }
            switch (kind)
            {
                case 20 -> application.attempt(() -> application.block(choices.nextInt(300)));
                case 21, 22 -> Thread.currentThread().interrupt();
                case 23 -> application.attempt(() -> CloseHelper.close(own.get()));
                case 24 -> CarelessApplication.throwOnPurpose();
                default ->
                {
                    // Most commands are handled properly.
                }
            }
        }
    }

    void step() throws InterruptedException
    {
        if (listeners.size() == MAX_LISTENERS)
        {
            // Its log may have been closed long ago.
            final Listener listener = listeners.remove(random.nextInt(MAX_LISTENERS));
            listener.close();
            listener.close();
            checkEnd(listener);
        }
        final Handler handler = new Handler();
        final Start start = Start.sequence(handler.next);
        final int kind = random.nextInt(4);
        if (kind == 0)
        {
            poll(handler, start);
            return;
        }
        final OrderedLog log = handler.handle.log();
        final Listener listener = kind == 1 ? log.listen(start, handler.onBuffers()) :
            kind == 2 ? log.listen(start, Codec.bytes(), handler::onMessage) :
            log.listen("reader" + random.nextLong(), start, Codec.bytes(), handler::onMessage);
        handler.own.set(listener);
        listeners.add(listener);
        application.block(random.nextInt(400));
    }

    private void poll(final Handler handler, final Start start) throws InterruptedException
    {
        try (Subscription subscription = handler.handle.log().subscribe(start, handler.onBuffers());
            Subscription again = subscription)
        {
            handler.own.set(again);
            for (int left = random.nextInt(30); left > 0; left--)
            {
                subscription.poll(50, Duration.ofMillis(20));
            }
        }
    }

    private void checkEnd(final Listener listener)
    {
        final CompletableFuture<?> unused = listener.completion().whenComplete((done, failure) ->
            application.onThrown(failure));
    }

    @Override
    public void close()
    {
        listeners.forEach(Listener::close);
        listeners.forEach(this::checkEnd);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

import io.synod.Codec;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.store.Store;
import io.synod.support.Causes;

/** Runs a {@link Transformer} as a listener's handler. A call returns once its outputs are committed. */
final class TransformHandler<T> implements Consumer<List<TopicRecord<T>>>
{
    /**
     * How long the handler waits for the cluster's reply before it checks whether the listener is being closed. It is
     * safe to stop waiting then, because the input position stored with the outputs shows what was committed.
     */
    private static final long CLOSE_WAIT_MS = 1000;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Topic input;
    private final Transformer<T> transformer;
    /** Null until the listener has started. */
    private volatile TopicListener listener;

    private TransformHandler(final Topic input, final Transformer<T> transformer)
    {
        this.input = input;
        this.transformer = transformer;
    }

    static <T> TopicListener start(
        final Topic input, final ConsumerOptions options, final Codec<T> codec, final AtomicAppender appender,
        final Function<TopicRecord<T>, List<EncodedRecord>> function) throws InterruptedException
    {
        if (Objects.requireNonNull(options, "options must not be null").group().isEmpty() ||
            options.commitInterval().isEmpty())
        {
            throw new IllegalArgumentException("transform needs a group that commits automatically: use " +
                "ConsumerOptions.group(name), without withManualCommit");
        }
        final TransformHandler<T> handler = new TransformHandler<>(input,
            new Transformer<>(input, () -> Store.on(input.groupsLog()), options.group().get(), appender, function));
        handler.listener = input.listenInBatches(options, codec, handler);
        return handler.listener;
    }

    @Override
    public void accept(final List<TopicRecord<T>> records)
    {
        while (!transformer.isDone(records))
        {
            final CompletableFuture<Void> request = advance(records);
            while (!hasEnded(request))
            {
                giveUpIfClosed();
            }
        }
    }

    /**
     * Calls the transformer. If {@link Producer#encode} throws in the user's function because an output's partition is
     * missing or not permitted, the poll is aborted, because the record is not at fault.
     */
    private CompletableFuture<Void> advance(final List<TopicRecord<T>> records)
    {
        try
        {
            return transformer.advance(records);
        }
        catch (final SynodException ex)
        {
            if (ex.reason() == Reason.NO_SUCH_LOG || ex.reason() == Reason.NOT_PERMITTED)
            {
                throw new Delivery.Aborted(ex);
            }
            throw ex;
        }
    }

    private boolean hasEnded(final CompletableFuture<Void> request)
    {
        try
        {
            request.get(CLOSE_WAIT_MS, TimeUnit.MILLISECONDS);
            return true;
        }
        catch (final TimeoutException | InterruptedException ex)
        {
            // An interrupt does not stop a listener.
            return false;
        }
        catch (final ExecutionException ex)
        {
            if (!Causes.reasonOf(ex).isTransient() && !(ex.getCause() instanceof RejectedExecutionException))
            {
                throw stopFor(Failures.of("append the outputs for the " + input, ex));
            }
            giveUpIfClosed();
            LockSupport.parkNanos(RETRY_NS);
            return true;
        }
    }

    /**
     * Returns the exception that stops the listener, normally a {@link Delivery.Aborted}. A {@link Reason#CLOSED}
     * failure is special, because the appender's client may be closed while the listener's own client is still open.
     * Wrapped in {@code Aborted}, it would look like a normal close of the listener. To prevent that, it is returned
     * unwrapped, which stops the listener under every error policy.
     */
    private RuntimeException stopFor(final SynodException failure)
    {
        if (failure.reason() != Reason.CLOSED)
        {
            return new Delivery.Aborted(failure);
        }
        giveUpIfClosed();
        return failure;
    }

    private void giveUpIfClosed()
    {
        if (listener != null && listener.isStopping())
        {
            throw new Delivery.Aborted(new SynodException(Reason.CLOSED, "the listener was closed"));
        }
    }
}

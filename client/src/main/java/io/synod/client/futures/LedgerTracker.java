// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.spi.CommandTracker;
import io.synod.support.Causes;

/** Enters the commands of a layer above the log into the log's {@link CommandLedger}. */
final class LedgerTracker implements CommandTracker
{
    private static final byte[] NOTHING = {};
    private static final WaitCause HELD = new WaitCause(Reason.TIMED_OUT,
        "the command waits for other requests of its producer or appender: run 'synod doctor' if that lasts");
    private static final WaitCause RUNNING = new WaitCause(Reason.TIMED_OUT,
        "the transaction has not ended yet: run 'synod doctor' if that lasts");

    private final CommandLedger ledger;
    private final ClientContext context;
    /** The commands without an outcome. */
    private int held;

    /** The request is never sent. It only holds the command's place among those of its thread. */
    private final class Entry<T> implements Held<T>
    {
        private final Request<T> request = Request.command(NOTHING, null);

        @Override
        public CompletableFuture<T> future()
        {
            return request.future;
        }

        @Override
        public Optional<RuntimeException> obstacle()
        {
            return Optional.ofNullable(CommandLedger.gapBefore(request)).map(Gap::notSent);
        }

        @Override
        public Runnable settle(final T value, final Throwable failure)
        {
            final Throwable cause = failure == null ? null : Causes.unwrapAll(failure);
            if (cause instanceof RuntimeException reason)
            {
                ledger.onFailure(request, reason);
            }
            ledger.onOutcome(request);
            count(-1);
            request.future.settle(value, cause);
            return request.future::runCallbacks;
        }
    }

    LedgerTracker(final CommandLedger ledger, final ClientContext context)
    {
        this.ledger = ledger;
        this.context = context;
    }

    @Override
    public <T> Held<T> hold()
    {
        return hold(new AppendFuture<>(AppendFuture.Owner.NONE, () -> HELD), null);
    }

    @Override
    public <T> CompletableFuture<T> trackUnordered(final CompletableFuture<T> task)
    {
        final AppendFuture.Owner owner = new AppendFuture.Owner()
        {
            @Override
            public void onCallbacks(final int answerLength)
            {
                // A task takes no capacity.
            }

            @Override
            public void onAbandoned()
            {
                task.cancel(false);
            }
        };
        final Held<T> entry = hold(new AppendFuture<>(owner, () -> RUNNING), new CommandLedger.Series());
        final Future<?> unused = task.whenComplete((value, failure) -> entry.settle(value, failure).run());
        return entry.future();
    }

    /** {@code series} is null for that of this thread. */
    private <T> Held<T> hold(final AppendFuture<T> future, final CommandLedger.Series series)
    {
        final Entry<T> entry = new Entry<>();
        entry.request.future = future;
        entry.request.series = series;
        count(1);
        ledger.onAdded(entry.request);
        return entry;
    }

    /** The log may have no connection meanwhile, through which {@code close} would find its ledger. */
    private synchronized void count(final int change)
    {
        held += change;
        if (held == 0)
        {
            context.holdingLedgers.remove(ledger);
        }
        else if (held == change)
        {
            context.holdingLedgers.add(ledger);
        }
    }

    @Override
    public boolean mayHaveGap()
    {
        return ledger.hasUnseenGap();
    }
}

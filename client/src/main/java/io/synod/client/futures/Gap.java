// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;

/**
 * A failed command, and the later commands of its thread that have failed because of it. The gap is <i>seen</i> once
 * the application has read one of their futures. Thread-safe.
 */
final class Gap
{
    /** With this many unseen gaps, {@code close} throws in any case, so further ones need not be kept. */
    private static final int MAX_UNSEEN = 1024;
    private static final long OPEN = Long.MAX_VALUE;

    final CommandLedger ledger;
    /** The number of the first failed command among those of its thread. */
    private final long ordinal;
    private final CommandLedger.Series series;
    final RuntimeException cause;
    private final Set<Gap> unseen;
    /** The number of the thread's last command when the gap was seen. */
    private final AtomicLong end = new AtomicLong(OPEN);
    private long count;

    /** The gap stays in {@code unseen} until it is seen. */
    Gap(final CommandLedger ledger, final Request<?> first, final RuntimeException cause, final Set<Gap> unseen)
    {
        this.ledger = ledger;
        ordinal = first.ordinal;
        series = first.series;
        this.cause = cause;
        this.unseen = unseen;
        if (unseen.size() < MAX_UNSEEN)
        {
            unseen.add(this);
        }
    }

    /** Counts a failed command, and returns their number. */
    synchronized long add()
    {
        return ++count;
    }

    synchronized long count()
    {
        return count;
    }

    boolean isSeen()
    {
        return end.get() != OPEN;
    }

    /** Whether the thread handed this command over after the failed one, and before it had seen the gap. */
    boolean precedes(final Request<?> request)
    {
        return ordinal < request.ordinal && request.ordinal <= end.get();
    }

    void see()
    {
        end.compareAndSet(OPEN, series.count);
        unseen.remove(this);
    }

    /** The failure of a later command, which was not sent. */
    RuntimeException notSent()
    {
        return new LaterFailure(Reason.AFTER_GAP, "this command was not sent, because an earlier command of its " +
            "thread has failed: send the failed commands again, in their order");
    }

    /** The failure of a later command, which was in flight when the earlier one failed. */
    RuntimeException stored(final long sequence)
    {
        return new LaterFailure(Reason.UNKNOWN_OUTCOME, "this command is in the log with sequence " + sequence +
            ", but an earlier command of its thread has failed unnoticed: check the outcome of each command");
    }

    /**
     * {@code allOf} and {@code anyOf} call no method of a future that has already failed, but they wrap its exception,
     * which reads the message. Without this, a caller that uses only those would never get past the gap.
     */
    private final class LaterFailure extends UnknownOutcomeException
    {
        private static final long serialVersionUID = 1;

        private LaterFailure(final Reason reason, final String message)
        {
            super(reason, message);
            initCause(cause);
        }

        @Override
        public String getMessage()
        {
            see();
            return super.getMessage();
        }

        /** The gap is not serializable. */
        private Object writeReplace()
        {
            return new UnknownOutcomeException(reason(), getMessage()).initCause(cause);
        }
    }
}

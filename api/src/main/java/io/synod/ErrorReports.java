// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.annotation.Internal;

/**
 * Counts and logs what the {@link ErrorPolicy} of one listener does. Thread-safe.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class ErrorReports
{
    private final Level threshold;
    private final AtomicLong retries = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicLong deadLetters = new AtomicLong();
    private final AtomicLong overtaken = new AtomicLong();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();

    /** Creates an instance that logs only messages at or above {@code threshold}. */
    public ErrorReports(final Level threshold)
    {
        this.threshold = threshold;
    }

    /** Makes the {@link #status} report a stall of this subscription, until it is closed. Returns the subscription. */
    public Subscription watch(final Subscription subscription)
    {
        subscriptions.removeIf(Subscription::isClosed);
        subscriptions.add(subscription);
        return subscription;
    }

    /** Counts a delivery that follows a failure. */
    public void onRetry()
    {
        retries.incrementAndGet();
    }

    void onSkipped()
    {
        skipped.incrementAndGet();
    }

    void onDeadLetter()
    {
        deadLetters.incrementAndGet();
    }

    /** Counts records that retention deleted before the listener read them. */
    public void onOvertaken(final long records)
    {
        overtaken.addAndGet(records);
    }

    /** Warns that a reader that asked for the oldest retained command does not get the whole log. */
    public void onStartTruncated(final String reader, final LogTruncatedException truncation)
    {
        log(Level.WARNING, reader + " starts without commands 1 to " + (truncation.firstSequence() - 1) +
            ", which retention has deleted. If it builds state from them, that state is incomplete: use " +
            "Start.beginning(), which fails instead, and retain the whole log or load a snapshot first", null);
    }

    /** Logs a message. The cause may be null. */
    public void log(final Level level, final String message, final Throwable cause)
    {
        if (level.getSeverity() >= threshold.getSeverity())
        {
            System.getLogger("io.synod").log(level, message, cause);
        }
    }

    /** Returns the listener's status. The cause is null unless a failure has ended the listener. */
    public ListenerStatus status(
        final boolean isClosed, final Throwable cause, final List<ListenerStatus.Failure> failures)
    {
        final ListenerStatus.State state = cause != null ? ListenerStatus.State.FAILED :
            isClosed ? ListenerStatus.State.CLOSED :
            failures.stream().anyMatch(ListenerStatus.Failure::isStopped) ? ListenerStatus.State.PARTITION_STOPPED :
            failures.isEmpty() ? ListenerStatus.State.RUNNING : ListenerStatus.State.RETRYING;
        return new ListenerStatus(state, cause != null || isClosed ? Optional.ofNullable(cause) : stall(), failures,
            retries.get(), skipped.get(), deadLetters.get(), overtaken.get());
    }

    private Optional<Throwable> stall()
    {
        return subscriptions.stream().filter(each -> !each.isClosed())
            .<Throwable>flatMap(each -> each.stall().stream()).findFirst();
    }
}

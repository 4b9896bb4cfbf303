// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.function.UnaryOperator;

import io.synod.LogOptions;
import io.synod.annotation.Internal;
import io.synod.support.RetentionSize;

/**
 * Makes the target log of an {@link AtomicAppender} keep all its commands by default. A log with a state machine is
 * normally truncated after snapshots. So if the user has set no retention size or age, the stored options get a
 * retention size that no log reaches.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class TargetRetention
{
    private TargetRetention()
    {
    }

    /**
     * Returns the options as the user chose them, without the added retention size. If the log is not an appender's
     * target, its options are returned unchanged.
     */
    public static LogOptions chosen(final LogOptions stored)
    {
        return AtomicAppender.isTarget(stored) && RetentionSize.isAdded(stored.retentionBytes().orElse(0)) ?
            stored.withoutRetentionBytes() : stored;
    }

    /** Applies a change to the {@link #chosen} options of any log, and returns the options to store. */
    public static LogOptions apply(final UnaryOperator<LogOptions> change, final LogOptions stored)
    {
        return stored(change.apply(chosen(stored)));
    }

    static LogOptions stored(final LogOptions chosen)
    {
        return AtomicAppender.isTarget(chosen) && chosen.retentionBytes().isEmpty() && chosen.retentionAge().isEmpty() ?
            chosen.withRetentionBytes(RetentionSize.EVERYTHING) : chosen;
    }
}

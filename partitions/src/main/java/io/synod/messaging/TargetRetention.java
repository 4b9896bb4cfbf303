// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.function.UnaryOperator;

import io.synod.LogOptions;
import io.synod.annotation.Internal;

/**
 * Keeps all commands of an atomic appender's target, although a log with a state machine is normally truncated after
 * snapshots. If the target's options have no minimum size or age, they are stored with a size that no log reaches.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class TargetRetention
{
    private static final long EVERYTHING = 1L << 60;

    private TargetRetention()
    {
    }

    /** Returns the options as the user has chosen them. Options of other logs are unchanged. */
    public static LogOptions chosen(final LogOptions stored)
    {
        return AtomicAppender.isTarget(stored) && stored.retentionBytes().orElse(0) == EVERYTHING ?
            stored.withoutRetentionBytes() : stored;
    }

    /** Applies a change to the chosen options of any log, and returns the options to store. */
    public static LogOptions apply(final UnaryOperator<LogOptions> change, final LogOptions stored)
    {
        return stored(change.apply(chosen(stored)));
    }

    static LogOptions stored(final LogOptions chosen)
    {
        return AtomicAppender.isTarget(chosen) && chosen.retentionBytes().isEmpty() && chosen.retentionAge().isEmpty() ?
            chosen.withRetentionBytes(EVERYTHING) : chosen;
    }
}

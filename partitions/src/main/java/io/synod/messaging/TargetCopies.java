// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import io.synod.LogOptions;
import io.synod.annotation.Internal;

/**
 * The options for copies of the targets of atomic appenders.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class TargetCopies
{
    private TargetCopies()
    {
    }

    /** Returns options with which a copy of a log is readable, but receives nothing from the original's appender. */
    public static LogOptions detached(final LogOptions original)
    {
        return AtomicAppender.isTarget(original) ? original.withProperty(TargetMachine.DETACHED, "true") : original;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import io.synod.LogOptions;
import io.synod.annotation.Internal;

/**
 * Adjusts the options of a log that is restored under another name, if an {@link AtomicAppender} appends to the
 * original log.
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

    /** Returns the options for the copy. It remains readable, but receives nothing from the original's appender. */
    public static LogOptions detached(final LogOptions original)
    {
        return AtomicAppender.isTarget(original) ? original.withProperty(TargetMachine.DETACHED, "true") : original;
    }
}

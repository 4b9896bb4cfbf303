// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import io.synod.LogOptions;
import io.synod.annotation.Internal;

/**
 * Adjusts the options of an {@link AtomicAppender}'s target log when that log is restored under another name.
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

    /** Returns the options for the copy. The copy is readable, but receives nothing from the original's appender. */
    public static LogOptions detached(final LogOptions original)
    {
        return AtomicAppender.isTarget(original) ? original.withProperty(TargetMachine.DETACHED, "true") : original;
    }
}

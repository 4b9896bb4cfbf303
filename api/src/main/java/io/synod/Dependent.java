// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.annotation.Internal;

/**
 * A resource that needs its client or node in order to close, such as a consumer that must commit its offsets and hand
 * over its partitions. Register it with {@link OrderedLog#closeFirst}.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public interface Dependent
{
    /** Begins to close. It does not block. */
    void beginClose();

    /**
     * Waits for the application's handler to return, and then finishes closing. Gives up if the handler is still
     * running at the deadline, or if the handler itself calls this method. It may be called more than once.
     *
     * @param deadlineNs in terms of {@link System#nanoTime}.
     */
    void finishClose(long deadlineNs);
}

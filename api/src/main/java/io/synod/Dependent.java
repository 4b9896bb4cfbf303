// SPDX-License-Identifier: Apache-2.0
package io.synod;

/**
 * A resource that needs its client or node in order to close, such as a consumer that must commit its offsets and hand
 * over its partitions. Register it with {@link OrderedLog#closeFirst}.
 */
public interface Dependent
{
    /** Begins to close. It does not block. */
    void beginClose();

    /**
     * Finishes closing, unless the application's handler is still running at the deadline, or is the caller. It may be
     * called again.
     *
     * @param deadlineNs in terms of {@link System#nanoTime}.
     */
    void finishClose(long deadlineNs);
}

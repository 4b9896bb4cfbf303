// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

/**
 * How far a partition has been written.
 *
 * @param nextSequence the next record to write, or {@link #OLDEST}.
 * @param lastTimeNs   the time of the record before it, or {@link #NO_TIME}. A restored cluster or a new topic reuses
 *                     sequences, but not with the same times.
 */
record Offset(long nextSequence, long lastTimeNs)
{
    /** The oldest record that retention has kept. */
    static final long OLDEST = 0;
    static final long NO_TIME = 0;
}

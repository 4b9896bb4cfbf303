// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

/** Why a poll of a {@link PartitionCursor} has ended. */
public enum Progress
{
    /** Another poll may continue at once. */
    MORE,
    /** The cursor waits for commands, for the end of a transaction, or for memory. */
    WAITING,
    /** The sink has declined. */
    DECLINED
}

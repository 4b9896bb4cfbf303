// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

/** Which records of Kafka's transactions a {@link PartitionCursor} reads from the journal. */
public enum Isolation
{
    /** The cursor waits at each record of an open transaction, and skips aborted records. */
    COMMITTED,
    /** The cursor reads all records, whatever becomes of their transactions. */
    UNCOMMITTED
}

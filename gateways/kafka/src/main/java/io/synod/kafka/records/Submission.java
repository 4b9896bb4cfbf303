// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.function.BooleanSupplier;

import io.synod.kafka.cluster.Partition;
import io.synod.kafka.transactions.Permit;

/**
 * A batch on its way to a partition.
 *
 * @param leaderEpoch     the partition's current leader epoch.
 * @param maxLength       the stored length above which the batch is rejected.
 * @param permit          null unless the batch belongs to a transaction.
 * @param interruptions   those of the connection, in which {@code mark} stands for the batch.
 * @param isAbandoned     whether the client no longer waits for the batch, so that it must not be started.
 */
record Submission(
    Partition partition, int leaderEpoch, Batch batch, long maxLength, Permit permit, Interruptions interruptions,
    Interruptions.Mark mark, BooleanSupplier isAbandoned)
{
    Submission with(final Batch other)
    {
        return new Submission(partition, leaderEpoch, other, maxLength, permit, interruptions, mark, isAbandoned);
    }

    /** Whether the client will resend an earlier batch, so that this one must not start a producer. */
    boolean isBehindFailure()
    {
        return interruptions.isBehindFailure(mark);
    }

    boolean isOldest()
    {
        return interruptions.isOldest(mark);
    }

    /** The number of the batch's transaction; 0 for none. */
    long transaction()
    {
        return permit == null ? 0 : permit.tag().number();
    }

    /** Identifies the batch's writer in its partition. All non-idempotent producers share one. */
    long writerId()
    {
        return batch.isIdempotent() ? batch.producerId() : -1;
    }
}

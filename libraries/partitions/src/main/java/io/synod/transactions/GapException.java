// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Signals that a store, or one of its partitions, is gone with its keys. A partition that is missing because a restore
 * undid a split is not a gap, because another partition has its keys.
 */
final class GapException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final int partition;

    private GapException(final int partition, final String message)
    {
        super(Reason.NO_SUCH_LOG, message);
        this.partition = partition;
    }

    static GapException ofPartition(final String store, final int partition, final String what)
    {
        return new GapException(partition, "store " + store + " is incomplete, because " + what + ": restore a " +
            "backup, or drop all logs of the store ('synod log drop' or PartitionedStore.drop) and create it again");
    }

    static GapException ofStore(final String store, final String firstLog)
    {
        return new GapException(0, "there is no partitioned store " + store + ": log " + firstLog +
            " does not exist, or has another state machine");
    }

    int partition()
    {
        return partition;
    }
}

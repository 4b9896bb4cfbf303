// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.synod.store.KeyRange;

/**
 * The status of one partition of a {@link PartitionedStore}.
 *
 * @param log          the name of the partition's log.
 * @param isResponding false if the log did not respond in time, because it has no quorum or was dropped. The other
 *                     fields are then empty or 0.
 * @param range        its keys; empty for a new partition, until the split has handed the keys over to it.
 * @param keys         the number of keys.
 * @param bytes        the approximate heap that its keys and values take.
 * @param isSplitting  whether it is moving keys to a new partition.
 * @param waiting      up to 100 of the oldest transactions that hold locks in it.
 */
public record StorePartition(
    String log,
    boolean isResponding,
    Optional<KeyRange> range,
    long keys,
    long bytes,
    boolean isSplitting,
    List<Waiting> waiting)
{
    /**
     * A transaction that holds locks.
     *
     * @param transactionId its id, for {@link PartitionedStore#outcome}.
     * @param age the time from when it took the locks to the partition's last log entry.
     * @param awaitedLogs   the partitions whose vote or decision it waits for.
     */
    public record Waiting(String transactionId, Duration age, List<String> awaitedLogs)
    {
    }
}

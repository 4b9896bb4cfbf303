// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.HashMap;
import java.util.Map;

import io.synod.NamedLogs;
import io.synod.messaging.MessageOutbox;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Wire;

/** Lets a partition address the other partitions of its store by number, and send them messages. */
final class Siblings
{
    final int self;
    final String prefix;
    private final MessageOutbox outbox;
    private final Map<Integer, String> names = new HashMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    Siblings(final String logName, final MessageOutbox outbox)
    {
        final String store = Wire.storeOf(logName);
        if (store == null)
        {
            throw new IllegalArgumentException("log " + logName + " cannot have the state machine " +
                Wire.MACHINE_KIND + ": drop it, and use PartitionedStore.create");
        }
        prefix = Wire.prefixOf(store);
        self = Wire.partitionOf(prefix, logName);
        this.outbox = outbox;
    }

    String nameOf(final int partition)
    {
        return names.computeIfAbsent(partition, number -> prefix + number);
    }

    /** Returns {@link Wire#NOBODY} for a log that is not a partition of this store. */
    int numberOf(final String log)
    {
        return numbers.computeIfAbsent(log, name -> Wire.partitionOf(prefix, name));
    }

    /** Whether the number is that of another partition, and gives a log name within the length limit. */
    boolean canReach(final int partition)
    {
        return partition != self && nameOf(partition).length() <= NamedLogs.MAX_NAME_LENGTH;
    }

    boolean hasRoom(final int partition)
    {
        return outbox.hasRoom(nameOf(partition));
    }

    boolean isPaused()
    {
        return outbox.isPaused();
    }

    void send(final int partition, final FieldWriter message)
    {
        outbox.send(nameOf(partition), message.toBytes());
    }
}

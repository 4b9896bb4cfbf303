// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.synod.messaging.MessageLink;
import io.synod.recovery.copy.LogCopy;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;

/**
 * One partition's state, replayed from a surviving copy of its log by {@code synod recover}. It also collects the
 * repairs that the recovery decides on.
 */
final class PartitionCopy
{
    final LogCopy log;
    final int number;
    final PartitionMachine machine;
    /** The flows of messages from this partition to others, by the number of the receiving partition. */
    final Map<Integer, MessageLink> links = new TreeMap<>();
    final List<Stamp> committed = new ArrayList<>();

    Span span;
    int next;
    boolean needsOrder;

    PartitionCopy(final LogCopy log, final int number, final PartitionMachine machine)
    {
        this.log = log;
        this.number = number;
        this.machine = machine;
        span = machine.keys.span;
        next = machine.keys.next;
    }

    void own(final Span newSpan, final int newNext)
    {
        span = newSpan;
        next = newNext;
        needsOrder = true;
    }
}

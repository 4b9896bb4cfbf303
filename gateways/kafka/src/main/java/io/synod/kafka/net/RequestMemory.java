// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.net;

import io.synod.kafka.protocol.MemoryBudget;

/**
 * The memory for the requests of all connections. Huge requests have a separate budget, so that receiving one, which
 * takes long, does not delay the others.
 */
final class RequestMemory
{
    /** Longer requests are huge. */
    static final int MAX_ORDINARY_LENGTH = 8 << 20;

    private final MemoryBudget ordinary = new MemoryBudget();
    private final MemoryBudget huge = new MemoryBudget(2L * MAX_ORDINARY_LENGTH);

    MemoryBudget budgetFor(final int length)
    {
        return length > MAX_ORDINARY_LENGTH ? huge : ordinary;
    }

    void release(final int length)
    {
        budgetFor(length).release(length);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.transactional;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.topics.format.TransactionTag;

/** Collects the transactions that have records in a partition's commands, and no marker after them. */
public final class UnmarkedTransactions implements CommandHandler
{
    private final Map<TransactionTag, Long> firstSequences = new LinkedHashMap<>();

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (TransactionTag.isTagged(buffer, offset, length))
        {
            firstSequences.putIfAbsent(TransactionTag.read(buffer, offset), sequence);
        }
        else if (TransactionTag.isMarker(buffer, offset, length))
        {
            firstSequences.remove(TransactionTag.read(buffer, offset));
        }
    }

    /** The sequence of each transaction's first tagged command, in ascending order. */
    public Map<TransactionTag, Long> found()
    {
        return Collections.unmodifiableMap(firstSequences);
    }
}

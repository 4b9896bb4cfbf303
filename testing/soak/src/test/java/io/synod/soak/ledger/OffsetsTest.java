// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OffsetsTest
{
    /** The producer has sent a and then b, and was told the offsets 2 and 3. */
    private static List<String> problemsOf(final String... partition)
    {
        final Offsets offsets = new Offsets(Map.of("a", new Offsets.Receipt(1, 2), "b", new Offsets.Receipt(2, 3)));
        for (int offset = 0; offset < partition.length; offset++)
        {
            offsets.onRead(partition[offset], 0, offset);
        }
        return offsets.problems();
    }

    @Test
    void aResentBatchMayFollowItsFirstCopy()
    {
        assertEquals(List.of(), problemsOf("a", "b", "a", "b"));
    }

    @Test
    void theFirstCopiesMustBeInOrder()
    {
        assertEquals(List.of("a follows a record that was sent later"), problemsOf("b", "a", "a", "b"));
    }

    @Test
    void oneCopyMustBeAtTheReportedOffset()
    {
        assertEquals(List.of("b is not at the offset 3"), problemsOf("a", "b", "a", "other", "b"));
    }
}

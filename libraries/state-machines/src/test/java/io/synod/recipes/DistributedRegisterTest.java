// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static io.synod.recipes.TestCluster.bytes;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A value that two programs share. */
class DistributedRegisterTest extends TwoPrograms
{
    @Test
    void aRegisterIsSetByWhoeverKnowsItsValue() throws Exception
    {
        final DistributedRegister mine = DistributedRegister.of(store, "r");
        final DistributedRegister theirs = DistributedRegister.of(other, "r");
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        assertTrue(mine.get().isEmpty());
        assertTrue(mine.compareAndSet(null, bytes("a")));
        assertFalse(theirs.compareAndSet(null, bytes("b")));
        try (LiveKeys live = theirs.listen(value -> told.add(value.text())))
        {
            resultOf(live.started());
            assertTrue(theirs.compareAndSet(bytes("a"), bytes("b")));
            assertFalse(mine.compareAndSet(bytes("a"), bytes("c")));
            final long revision = mine.set(bytes("c"));
            assertEquals(revision, theirs.get().orElseThrow().revision());
            for (final String expected : List.of("a", "b", "c"))
            {
                assertEquals(expected, told.poll(20, TimeUnit.SECONDS));
            }
        }
    }
}

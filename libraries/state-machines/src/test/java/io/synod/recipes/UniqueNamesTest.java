// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Optional;

import org.junit.jupiter.api.Test;

import io.synod.recipes.UnsureLog.Loss;

import static io.synod.recipes.TestCluster.awaitKeys;
import static io.synod.recipes.TestCluster.loseLease;
import static io.synod.recipes.TestCluster.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Names that each have one owner. */
class UniqueNamesTest extends TwoPrograms
{
    @Test
    void aNameHasOneOwner() throws Exception
    {
        final UniqueNames names = UniqueNames.of(store, "accounts");
        log.lose(Loss.ANSWER);
        assertTrue(names.claim("anna", "account 1"));
        assertTrue(names.claim("anna", "account 1"), "the same owner may ask again");
        assertFalse(names.claim("anna", "account 2"));
        assertEquals(Optional.of("account 1"), names.ownerOf("anna"));
        names.release("anna", "account 2");
        assertEquals(Optional.of("account 1"), names.ownerOf("anna"));
        log.lose(Loss.ANSWER);
        names.release("anna", "account 1");
        assertTrue(names.ownerOf("anna").isEmpty());
    }

    @Test
    void aHeldNameIsFreeWhenItsProcessHasGone() throws Exception
    {
        final UniqueNames names = UniqueNames.of(store, "workers");
        final UniqueNames theirs = UniqueNames.of(other, "workers");
        log.lose(Loss.ANSWER);
        final HeldName first = names.hold("1", "host a").orElseThrow();
        assertTrue(names.hold("1", "host a").isEmpty(), "another thread of the same process has it");
        assertFalse(theirs.claim("1", "host a"));
        assertEquals(Optional.of("host a"), theirs.ownerOf("1"));
        first.close();
        assertFalse(first.isHeld());
        final HeldName second = theirs.hold("1", "host b").orElseThrow();
        loseLease(other);
        resultOf(second.lost());
        awaitKeys(store, "names/workers//", 0);
        try (HeldName third = names.hold("1", "host a").orElseThrow())
        {
            second.close();
            assertTrue(third.isHeld());
            assertEquals(Optional.of("host a"), theirs.ownerOf("1"),
                "whoever has lost it does not take it from others");
        }
    }
}

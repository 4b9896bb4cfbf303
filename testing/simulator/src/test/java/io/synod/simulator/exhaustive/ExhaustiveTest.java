// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.exhaustive;

import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.check.Violation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Three members, two campaigns, two commands, one crash; loss, copies and reorder. How far it goes:
 * {@code -Dsynod.long=true}, {@code -Dsynod.states=N}.
 */
@Tag("model-checking")
@Tag("once")
@Tag("slow")
final class ExhaustiveTest
{
    private static final long LIMIT = Long.getLong(
        "synod.states", Boolean.getBoolean("synod.long") ? 20_000_000 : 100_000);

    @Test
    void holdsInEveryStateWhenDisksTakeTheirTime()
    {
        assertHolds(Scope.of(Scope.Disk.SLOW));
    }

    @Test
    void holdsInEveryStateFurtherOnWhenDisksArePrompt()
    {
        assertHolds(Scope.of(Scope.Disk.PROMPT));
    }

    @Test
    void findsWhatALyingDiskDoesToOthers()
    {
        final SearchReport report = new Search(Scope.of(Scope.Disk.LYING), LIMIT).run();
        System.out.println(report);
        assertInstanceOf(Violation.class, report.violation(), report::toString);
        assertTrue(((Violation)report.violation()).invariant().matches("I1|I5"), report::toString);
        assertEquals(report.depth(), report.path().size(), "the shortest path");
    }

    private static void assertHolds(final Scope scope)
    {
        final Search search = new Search(scope, LIMIT);
        final SearchReport report = search.run();
        System.out.println(report);
        assertNull(report.violation(), report::toString);
        assertTrue(report.states() >= LIMIT || report.isExhausted(), report::toString);
        assertEquals(Set.of(), search.unusedNames(), "left out of the digests, but not there");
        assertTrue(report.meetings() > 0, report::toString);
    }
}

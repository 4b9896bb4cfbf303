// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes in surviving wrong clocks: {@code docs/internals/time.md}. For {@code ClocksRun}.
 * <p>
 * Not here, because runs rarely show them: a campaign before the readings have arrived, and a reading that counts
 * forever ({@code ClusterClockTest}).
 */
final class ClockMutants
{
    private static final String CLOCK = "clock/ClusterClock.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A leader uses its own wall clock", "T1", CLOCK,
        "            timeNs = nowNs + offsetNs;\n",
        ""),
        Mutant.of("Only a clock that is ahead is replaced", "T2", CLOCK,
        "if (Math.abs(ownOffsetNs - offsetNs) >",
        "if (ownOffsetNs - offsetNs >"),
        Mutant.of("A replica expires commands by its own wall clock", "E1", CLOCK,
        "return isFromFuture ? replicatedNs : Math.min(replicatedNs, pastNs - unchecked.delayOf(oldestNs));",
        "return wall.nanoTime();"),
        Mutant.of("A node that has never met a majority expires commands by its own clock", "E1", CLOCK,
        "        if (basis == Basis.NONE || !isSettled)\n        {\n            return 0;",
        "        if (basis == Basis.NONE || !isSettled)\n        {\n            return timeNs;"),
        Mutant.of("A node with a wrong clock lets nothing expire", "T5", CLOCK,
        "if (basis == Basis.NONE || !isSettled)",
        "if (basis == Basis.NONE || !isSettled || Math.abs(skewNs) > TOLERANCE_NS)"),
        Mutant.of("A node campaigns only once the clocks agree", "T3", CLOCK,
        "replica.timeSettled(isSettled);",
        "replica.timeSettled(basis == Basis.AGREEMENT);"),
        Mutant.of("A log without clients gets the time of an unchecked clock", "T1", CLOCK,
        "basis != Basis.NONE || hasClients ? timeNs : 0",
        "timeNs"),
        Mutant.of("Any majority of readings counts as an agreement", "T1", CLOCK,
        "hasMajority && readings.latestNs() - readings.earliestNs() <= TOLERANCE_NS + readings.errorNs()",
        "hasMajority"),
        Mutant.of("A minority of the readings moves the agreed time", "T1", CLOCK,
        "if (basis == Basis.AGREEMENT && readings.hasMajority())",
        "if (basis == Basis.AGREEMENT && !readings.isEmpty())"),
        Mutant.of("The agreed time follows the node's clock as far as the readings allow", "T1", CLOCK,
        "Math.min(offsetNs, readings.latestNs()",
        "Math.min(ownOffsetNs, readings.latestNs()"),
        Mutant.of("The later clock wins a dispute", "T1", CLOCK,
        "readings.offsetNearestTo(logTimeNs - nowNs)",
        "readings.latestNs()"),
        Mutant.of("The earlier clock wins a dispute", "T2", CLOCK,
        "readings.offsetNearestTo(logTimeNs - nowNs)",
        "readings.earliestNs()"),
        Mutant.of("The clocks of learners count", "T1", "clock/ClockExchange.java",
        "return main.currentMembership().voters();",
        "return main.currentMembership().get().members();"));

    /** Mistakes in the delay of expiry. For {@code ClusterClockTest}. */
    static final List<Mutant> OF_DOUBTS = List.of(
        Mutant.of("Commands with a time in doubt expire without a delay", "E1", CLOCK,
            " - unchecked.delayOf(oldestNs)", ""),
        Mutant.of("An unchecked time raises no doubt", "E1", CLOCK,
            "else if (hasUsedUncheckedTime)", "else if (false)"),
        Mutant.of("The end of a doubt measures no lag", "E1", "clock/UncheckedTime.java",
            "lagNs = Math.max(lagNs, timeNs - throughNs);", ""),
        Mutant.of("Commands from after a doubt expire late too", "T5", "clock/UncheckedTime.java",
            "return entryTimeNs > ", "return entryTimeNs > 0 ? lagNs : entryTimeNs > "));

    private ClockMutants()
    {
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class PausesTest
{
    @Test
    void safepointsOfBothJdksAreRead()
    {
        final String log = String.join("\n",
            "[500000ns] Safepoint \"Cleanup\", Time since last: 1384288801 ns, Reaching safepoint: 261697 ns, " +
                "Cleanup: 118315 ns, At safepoint: 18678 ns, Total: 300000 ns",
            "[900000ns] Safepoint \"SerialCollectForAllocation\", Time since last: 401813387 ns, Reaching safepoint: " +
                "4597 ns, At safepoint: 94348 ns, Leaving safepoint: 1863 ns, Total: 100000 ns, Threads: 0 " +
                "runnable, 10 total",
            "[9000ns] something else");

        assertEquals(
            List.of(
                new PausesCommand.Pause("member-1: Cleanup", 200_000, 500_000),
                new PausesCommand.Pause("member-1: SerialCollectForAllocation", 800_000, 900_000)),
            PausesCommand.parse(log, "member-1"));
    }
}

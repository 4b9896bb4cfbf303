// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class LogsTest
{
    @TempDir
    private Path directory;

    @Test
    void longGapsAreReadBackAndShortOnesAreNotKept() throws IOException
    {
        final GapLog log = new GapLog();
        log.add(5, 5 + GapLog.MIN_NS);
        log.add(5, 4 + GapLog.MIN_NS);

        log.write(directory.resolve("gaps"));

        assertEquals(List.of(new Span(5, 5 + GapLog.MIN_NS)), GapLog.read(directory.resolve("gaps")));
    }

    @Test
    void safepointsOfBothJdksAreRead() throws IOException
    {
        Files.write(directory.resolve("safepoints-7.log"), List.of(
            "[500000ns] Safepoint \"Cleanup\", Time since last: 1384288801 ns, Reaching safepoint: 261697 ns, " +
                "Cleanup: 118315 ns, At safepoint: 18678 ns, Total: 300000 ns",
            "[900000ns] Safepoint \"SerialCollectForAllocation\", Time since last: 401813387 ns, Reaching safepoint: " +
                "4597 ns, At safepoint: 94348 ns, Leaving safepoint: 1863 ns, Total: 100000 ns, Threads: 0 " +
                "runnable, 10 total",
            "[9000ns] something else"));

        assertEquals(
            List.of(
                new Safepoint("member-1", "Cleanup", new Span(200_000, 500_000)),
                new Safepoint("member-1", "SerialCollectForAllocation", new Span(800_000, 900_000))),
            SafepointLog.read(directory, 7, "member-1"));
    }
}

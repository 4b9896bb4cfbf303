// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class StolenTimeTest
{
    @TempDir
    private Path directory;

    @Test
    void isAPartOfAllTimeSinceTheStart() throws IOException
    {
        final Path file = directory.resolve("stat");
        Files.writeString(file, "cpu  100 0 50 1000 5 0 7 40 30 0\ncpu0 100 0 50 1000 5 0 7 40 30 0\n");
        final StolenTime stolen = new StolenTime(file);
        assertEquals(0, stolen.share(), "no time has passed");
        Files.writeString(file, "cpu  130 10 60 1020 5 0 7 70 60 0\ncpu0 130 10 60 1020 5 0 7 70 60 0\n");
        assertEquals(0.3, stolen.share(), 1e-9);
        assertEquals(0.15, stolen.shareOfOthers(250_000_000L), 1e-9, "40 ticks in user mode, of which 25 are ours");
    }

    @Test
    void isNoneWhereNobodyCounts()
    {
        assertEquals(0, new StolenTime(directory.resolve("nothing")).share());
    }
}

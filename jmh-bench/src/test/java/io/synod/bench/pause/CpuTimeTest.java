// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class CpuTimeTest
{
    private static final String ALPHABET = "() 1aS\n";

    @Test
    void readsUserAndSystemTimeWhateverTheThreadIsCalled()
    {
        final Random random = new Random(52);
        for (int i = 0; i < 1000; i++)
        {
            final StringBuilder name = new StringBuilder();
            random.ints(random.nextInt(16), 0, ALPHABET.length()).forEach(at -> name.append(ALPHABET.charAt(at)));
            final long user = random.nextInt(Integer.MAX_VALUE);
            final long system = random.nextInt(Integer.MAX_VALUE);
            final String stat = "77 (" + name + ") S 1 2 3 0 -1 4194304 5 6 7 8 " + user + " " + system + " 9 10 20\n";

            assertEquals(new CpuTime(user * 10_000_000, system * 10_000_000), CpuTime.parse(stat), stat);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void findsTheCompilerThreadsOfThisJvm()
    {
        final long pid = ProcessHandle.current().pid();
        // Reading /proc gives the compilers work. The test's timeout ends this if they are never found.
        long compilersNs = 0;
        while (compilersNs == 0 && !Thread.currentThread().isInterrupted())
        {
            compilersNs = CpuTime.ofCompilers(pid).totalNs();
        }
        assertTrue(compilersNs > 0 && compilersNs < CpuTime.ofProcess(pid).totalNs());
    }

    @Test
    void aProcessThatIsGoneHasUsedNothing()
    {
        assertEquals(CpuTime.ZERO, CpuTime.ofProcess(Long.MAX_VALUE));
        assertEquals(CpuTime.ZERO, CpuTime.ofCompilers(Long.MAX_VALUE));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.JavaProcess;
import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A journal grows while others in its process take each file descriptor that they can get. */
class SpareDescriptorsTest
{
    @TempDir
    private Path directory;

    /** The journal and the others. */
    static final class Crowd
    {
        private static final List<InputStream> TAKEN = new ArrayList<>();

        private Crowd()
        {
        }

        public static void main(final String[] args)
        {
            final MappedJournal journal = Journals.open(DiskStorage.open(Path.of(args[0])));
            journal.replay(new Replayed(journal));
            Journals.append(journal, 1, 1);
            for (int slot = 2; slot <= 300; slot++)
            {
                takeAll();
                Journals.append(journal, slot, slot);
            }
            System.out.print(TAKEN.isEmpty() ? "there was no limit" : "grows");
        }

        private static void takeAll()
        {
            try
            {
                while (TAKEN.size() < 1000)
                {
                    TAKEN.add(Files.newInputStream(Path.of("/dev/null")));
                }
            }
            catch (final IOException ex)
            {
                // There is none left.
            }
        }
    }

    @Test
    void aJournalGrowsWithoutAnyLeft() throws Exception
    {
        assumeTrue(Files.exists(Path.of("/proc/self/fd")), "Linux");
        assertEquals("grows", JavaProcess.outputOf(JavaProcess.smallWithin(
            List.of("sh", "-c", "ulimit -n 64 && exec \"$@\"", "sh"), List.of(), Crowd.class,
            directory.resolve("journal").toString())));
    }
}

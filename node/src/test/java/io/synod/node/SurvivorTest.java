// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.backup.BackupSummary;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.protocol.ConfigException;
import io.synod.retention.Survivor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** New clusters made of what one member of three has left. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
@Tag("slow")
final class SurvivorTest
{
    private static final int COUNT = 2000;
    private static final int COMMAND_LENGTH = 1000;

    @TempDir
    private Path directory;

    /** Number of commands offered; each holds its own number, which is its sequence too. */
    private long offered;

    private CompletableFuture<Long> append(final SynodNode node) throws InterruptedException
    {
        offered++;
        return node.append(ByteBuffer.allocate(COMMAND_LENGTH).putLong(0, offered).array());
    }

    /**
     * All commands are acknowledged. Returns a copy of the leader's directory, as a crash leaves it: most of them are
     * there, but nothing says yet that they are decided.
     */
    private Path crashOfTheLeader(final TestCluster cluster) throws Exception
    {
        CompletableFuture<Long> last = null;
        for (int i = 0; i < COUNT; i++)
        {
            last = append(cluster.node(0));
        }
        assertEquals(COUNT, last.get(1, TimeUnit.MINUTES));
        return copy(directory.resolve("member" + cluster.leader()));
    }

    private Path copy(final Path member) throws IOException
    {
        while (true)
        {
            final Path copy = Files.createTempDirectory(directory, "copy");
            try (Stream<Path> files = Files.walk(member))
            {
                for (final Path file : files.filter(Files::isRegularFile).toList())
                {
                    final Path to = copy.resolve(member.relativize(file));
                    Files.createDirectories(to.getParent());
                    Files.copy(file, to);
                }
                return copy;
            }
            catch (final NoSuchFileException ex)
            {
                // The member runs, and has renamed a file, such as a segment that it preallocated. Start over.
            }
            catch (final UncheckedIOException ex)
            {
                if (!(ex.getCause() instanceof NoSuchFileException))
                {
                    throw ex;
                }
            }
        }
    }

    private BackupSummary recover(final Survivor survivor) throws IOException
    {
        try (BackupWriter writer = BackupWriter.create(directory.resolve("recovered"), true))
        {
            survivor.copy(writer);
            return writer.finish();
        }
    }

    @Test
    void allThatWasAcknowledgedIsInTheNewCluster() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final Path left = crashOfTheLeader(cluster);
            try (Survivor survivor = Survivor.open(left))
            {
                assertTrue(survivor.certainSequence() <= COUNT, "certain " + survivor.certainSequence());
                assertEquals(COUNT, survivor.lastSequence());
                assertFalse(survivor.isCutShort());
                assertEquals(COUNT, recover(survivor).lastSequence());
            }
        }
        final Path newDirectory = directory.resolve("new");
        for (int member = 0; member < 3; member++)
        {
            final Path restored = newDirectory.resolve("member" + member);
            Restore.restore(directory.resolve("recovered"), restored,
                Setups.of(member, "0=a:1,1=b:1,2=c:1", restored).with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
                    .journalConfig(),
                Restore.ALL);
        }
        try (TestCluster cluster = new TestCluster(newDirectory, 3, null))
        {
            assertEquals(COUNT + 1, append(cluster.node(1)).get(1, TimeUnit.MINUTES));
            final List<Long> read = TestCluster.read(cluster.node(2), COUNT + 1);
            assertEquals(LongStream.rangeClosed(1, COUNT + 1).map(Long::reverseBytes).boxed().toList(), read);
        }
    }

    /** The member itself refuses to start with such a journal. */
    @Test
    void logEndsBeforeWhatIsLostOnTheDisk() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            final Path left = crashOfTheLeader(cluster);
            wipe(left.resolve("journal"), 1 << 20, 1 << 16);
            try (Survivor survivor = Survivor.open(left))
            {
                final BackupSummary rest = recover(survivor);
                assertTrue(rest.lastSequence() > 500 && rest.lastSequence() < 1100, "left " + rest.lastSequence());
                assertTrue(survivor.isCutShort());
            }
        }
    }

    @Test
    void decidedEntriesCountMostThenTheBallotAndThenTheLength()
    {
        final List<Survivor.Reach> ascending = List.of(new Survivor.Reach(5, 9, 8), new Survivor.Reach(8, 2, 30),
            new Survivor.Reach(8, 3, 10), new Survivor.Reach(8, 3, 11), new Survivor.Reach(30, 1, 31));

        for (int i = 0; i < ascending.size(); i++)
        {
            for (int j = 0; j < ascending.size(); j++)
            {
                assertEquals(i > j, ascending.get(i).isBeyond(ascending.get(j)), i + " against " + j);
            }
        }
    }

    private static void wipe(final Path journal, final int from, final int length) throws IOException
    {
        try (Stream<Path> files = Files.list(journal))
        {
            final Path first =
                files.filter(file -> file.toString().endsWith(".segment")).sorted().findFirst().orElseThrow();
            try (RandomAccessFile file = new RandomAccessFile(first.toFile(), "rw"))
            {
                file.seek(from);
                file.write(new byte[length]);
            }
        }
    }

    @Test
    void directoryOfAMemberThatRunsIsRefused() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 1, null))
        {
            append(cluster.node(0)).get(1, TimeUnit.MINUTES);
            final ConfigException refused =
                assertThrows(ConfigException.class, () -> Survivor.open(directory.resolve("member0")));
            assertTrue(refused.getMessage().contains("stop that member first"), refused.getMessage());
        }
    }
}

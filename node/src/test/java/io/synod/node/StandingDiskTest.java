// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.Durability;

import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A member whose disk stands still: needs root, for a file system that can be frozen. */
@Tag("once")
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class StandingDiskTest
{
    private static final long DISK_LENGTH = 64 << 20;
    /** A member that can do nothing while its disk stands still replies only after so long. */
    private static final int MAX_SECONDS = 10;
    /** Usually milliseconds; the build has other work. */
    private static final Duration LONGEST_REPLY = Duration.ofSeconds(MAX_SECONDS / 2);

    @TempDir
    private Path directory;
    private Path disk;

    @BeforeEach
    void mount() throws IOException
    {
        disk = Files.createDirectory(directory.resolve("disk"));
        final Path image = directory.resolve("image");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw"))
        {
            file.setLength(DISK_LENGTH);
        }
        assumeTrue(isDone("mkfs.ext4", "-q", image.toString()) &&
            isDone("mount", "-o", "loop", image.toString(), disk.toString()), "needs root and loop devices");
    }

    @AfterEach
    void unmount()
    {
        isDone("umount", "-l", disk.toString());
    }

    /** Freezes the disk until the process gets no more input, or has waited too long because this JVM stands still. */
    private Process freeze() throws IOException
    {
        final Process freezer = new ProcessBuilder("sh", "-c", "fsfreeze -f \"$0\" && echo frozen; timeout " +
            MAX_SECONDS + " cat; fsfreeze -u \"$0\"", disk.toString()).start();
        assertEquals("frozen", freezer.inputReader().readLine());
        return freezer;
    }

    @Test
    void theMemberStillSaysHowItIs() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodNode node = Nodes.start(Setups.of(0, members, disk.resolve("member"))
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20).with(NodeOptions.DURABILITY, Durability.FLUSHED)
                .with(NodeOptions.HTTP, "127.0.0.1:0")))
        {
            node.append(new byte[1]).get(30, TimeUnit.SECONDS);
            final Process freezer = freeze();
            CompletableFuture<?> append = null;
            Duration longest = Duration.ZERO;
            final Set<String> replies = new HashSet<>();
            // The delayed mark of the first command may stall the member before the status page has polled it.
            while (freezer.isAlive() && (append == null || !replies.contains("the member is stalled\n")))
            {
                for (final String path : List.of("/livez", "/metrics", "/cluster.json", "/", "/readyz"))
                {
                    final long startNs = System.nanoTime();
                    // Java pauses all threads for this.
                    System.gc();
                    final String reply = MemberPagesTest.get(node, path).body();
                    final Duration took = Duration.ofNanos(System.nanoTime() - startNs);
                    longest = took.compareTo(longest) > 0 ? took : longest;
                    replies.add(reply);
                    // First the member changes only its metrics, for the client that asks how it is: then its journal.
                    append = append == null && reply.contains("\"members\"") ? node.append(new byte[1]) : append;
                }
            }
            try
            {
                MemberPagesTest.assertQuickReplies(node, "with a disk that stands still");
            }
            finally
            {
                freezer.getOutputStream().close();
            }
            assertEquals(0, freezer.waitFor());
            assertTrue(longest.compareTo(LONGEST_REPLY) < 0, "a reply has taken " + longest);
            assertTrue(replies.contains("the member is stalled\n"), "/readyz has not said so");
            assertNotNull(append, "the status page has not listed the members");
            append.get(30, TimeUnit.SECONDS);
            assertNull(node.fault());
        }
    }
}

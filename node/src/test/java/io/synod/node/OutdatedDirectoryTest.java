// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class OutdatedDirectoryTest
{
    @TempDir
    private Path directory;

    @Test
    void aRevertedMemberStopsInsteadOfReplacingAcknowledgedCommands() throws Exception
    {
        final Path reverted = directory.resolve("member2");
        final Path copy = directory.resolve("copy");
        try (TestCluster cluster = new TestCluster(directory, 3, null))
        {
            cluster.node(0).append(new byte[1]).get();
            TestCluster.await("member 1 knows member 2", () -> !recordOf(1, 2).isEmpty());
            cluster.stop(2);
            copy(reverted, copy);
            final String before = recordOf(1, 2);
            cluster.start(2);
            TestCluster.await("member 1 has seen the start", () -> !recordOf(1, 2).equals(before));
            cluster.stop(1);
            final long paid = cluster.node(2).append(new byte[1]).get();
            cluster.stop(0);
            cluster.stop(2);
            IoUtil.delete(reverted.toFile(), false);
            Files.move(copy, reverted);

            cluster.start(1);
            cluster.start(2);
            TestCluster.await("member 2 stops", () -> cluster.node(2).fault() != null);

            assertTrue(cluster.node(2).fault().getMessage().contains("member 1 has seen a later one"));
            assertEquals(-1, cluster.node(1).leaderMemberId());
            cluster.stop(2);
            assertThrows(ConfigException.class, () -> cluster.start(2));
            cluster.start(0);
            assertEquals(paid + 1, cluster.node(1).append(new byte[1]).get());
        }
    }

    private String recordOf(final int memberId, final int peer)
    {
        try (Stream<String> lines = Files.lines(directory.resolve("member" + memberId).resolve("node")))
        {
            return lines.filter(line -> line.startsWith("peer " + peer)).findAny().orElse("");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        try (Stream<Path> files = Files.walk(from))
        {
            for (final Path file : files.toList())
            {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}

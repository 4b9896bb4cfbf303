// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodClient;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-faults")
@Tag("slow")
class ProcessClusterTest
{
    @TempDir
    private Path directory;

    private static long add(final SynodClient client, final long number) throws Exception
    {
        return new UnsafeBuffer(client.submit(Sum.bytes(number)).get(1, TimeUnit.MINUTES)).getLong(0);
    }

    /** Of all processes: so whoever looks at them runs alone. */
    private static Set<String> temporaryFiles() throws IOException
    {
        final Path shared = Path.of("/dev/shm");
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")));
            Stream<Path> memory = Files.isDirectory(shared) ? Files.list(shared) : Stream.empty())
        {
            return Stream.concat(files, memory).map(Path::toString).filter(name -> name.contains("synod-processes-"))
                .collect(Collectors.toSet());
        }
    }

    /** Many processes, so only in long form. In each build {@code BankClusterTest} kills a leader. */
    @Test
    @Tag("alone")
    void membersArePausedStoppedAndStartedAgain() throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "only in long form");
        final Set<String> before = temporaryFiles();
        final long start = 1_000;
        try (ProcessCluster cluster = ProcessCluster.of(() -> new Sum(start)).start();
            SynodClient client = cluster.newClient())
        {
            assertEquals(1_001, add(client, 1));
            final int first = cluster.awaitLeader();
            cluster.pause(first);
            assertEquals(1_003, add(client, 2));
            final int second = cluster.awaitLeader();
            assertNotEquals(first, second);

            cluster.resume(first);
            cluster.stop(second);
            assertEquals(1_006, add(client, 3));
            cluster.start(second);
            cluster.awaitMembers();
            assertTrue(cluster.output(second).contains("stopped cleanly"), cluster.output(second));
            assertThrows(IllegalStateException.class, () -> cluster.start(second));
        }
        assertEquals(before, temporaryFiles());
    }

    @Test
    void aMemberThatEndsByItselfMakesTheTestFailWithWhatItSaid() throws Exception
    {
        final ProcessCluster cluster = ProcessCluster.of(() -> new Sum(0)).members(1).directory(directory).start();
        final CompletableFuture<byte[]> answer = cluster.newClient().submit(Sum.bytes(-7));
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        assertTrue(assertThrows(AssertionError.class, () ->
        {
            while (true)
            {
                cluster.awaitMembers();
                idle.idle();
            }
        }).getMessage().contains("negative: -7"));
        assertFalse(answer.isDone() && !answer.isCompletedExceptionally());
        final String message = assertThrows(AssertionError.class, cluster::close).getMessage();
        assertTrue(message.contains("member 0 (exited unexpectedly with code 127)"), message);
        assertTrue(Files.exists(directory.resolve("member-0.log")), "the user's directory stays");
    }

    @Test
    @Tag("alone")
    void aLambdaThatCannotBeSentIsRefusedWithAWord() throws IOException
    {
        final Set<String> before = temporaryFiles();
        final Object notSerializable = new Object();
        final IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class,
            () -> ProcessCluster.of(() -> new Sum(notSerializable.hashCode())).start());
        assertTrue(refusal.getMessage().contains("java.lang.Object is not serializable"), refusal::getMessage);
        assertEquals(before, temporaryFiles());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Appender;
import io.synod.journal.Durability;
import io.synod.testkit.JavaProcess;

import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A member whose media driver has little memory: needs root, for a file system of its own. */
@Tag("once")
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class FullMemoryTest
{
    private static final int MAX_CLIENTS = 40;
    /** For a shell with mounts of its own: the rest of the command follows. */
    private static final String SMALL_MEMORY = "mount -t tmpfs -o size=64m tmpfs /dev/shm && exec \"$0\" \"$@\"";

    @TempDir
    private Path directory;

    @Test
    void aClientForWhichThereIsNoRoomWaitsAndTheMemberServesTheOthers() throws Exception
    {
        final Path memory = Files.createDirectory(directory.resolve("memory"));
        assumeTrue(isDone("mount", "-t", "tmpfs", "-o", "size=28m", "tmpfs", memory.toString()), "needs root");
        try
        {
            fill(memory);
        }
        finally
        {
            assertTrue(isDone("umount", memory.toString()));
        }
    }

    /** As in a container, whose engine gives it 64 MiB. */
    @Test
    void aMemberWithLittleSharedMemoryHasItsBuffersInTheTemporaryDirectory() throws Exception
    {
        assumeTrue(isDone("unshare", "-m", "sh", "-c", SMALL_MEMORY, "true"), "needs root");
        final Path temporary = Files.createDirectory(directory.resolve("tmp"));
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final Process member = JavaProcess.smallWithin(List.of("unshare", "-m", "sh", "-c", SMALL_MEMORY),
            List.of("-Djava.io.tmpdir=" + temporary), NodeChild.class,
            "0", members, directory.resolve("member").toString(), "WRITTEN", Integer.toString(4 << 20), "60")
            .redirectErrorStream(true).start();
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            assertTrue(member.inputReader().lines().anyMatch(NodeChild.SEATED::equals), "the member has ended");
            assertEquals(1, temporary.toFile().list((parent, name) -> name.startsWith("synod-")).length);
            assertEquals(1, client.append(new byte[1]).get(30, TimeUnit.SECONDS));
        }
        finally
        {
            member.getOutputStream().close();
        }
        assertEquals(0, member.waitFor());
        assertEquals(List.of(), List.of(temporary.toFile().list()));
    }

    /** As in a pod, whose shared memory outlives a container that was killed. */
    @Test
    void theLeftoversOfAKilledMemberAreRemovedEvenIfTheyFillTheSharedMemory() throws Exception
    {
        assumeTrue(isDone("unshare", "-m", "sh", "-c", SMALL_MEMORY, "true"), "needs root");
        final Path temporary = Files.createDirectory(directory.resolve("tmp"));
        final String name = "/synod-" + System.getProperty("user.name") + "-1-a";
        Files.createFile(Files.createDirectory(Path.of(temporary + name)).resolve("lock"));
        final String left = "/dev/shm" + name;
        final String afterCrash = "mount -t tmpfs -o size=520m tmpfs /dev/shm && mkdir " + left + " && touch " + left +
            "/lock && fallocate -l 20M " + left + "/buffer && exec \"$0\" \"$@\"";
        final Process member = JavaProcess.smallWithin(List.of("unshare", "-m", "sh", "-c", afterCrash),
            List.of("-Djava.io.tmpdir=" + temporary), NodeChild.class, "0",
            TestCluster.membersOn(TestCluster.freePorts(1)), directory.resolve("member").toString(), "WRITTEN",
            Integer.toString(4 << 20), "60").redirectErrorStream(true).start();
        try
        {
            assertTrue(member.inputReader().lines().anyMatch(NodeChild.SEATED::equals), "the member has ended");
            assertEquals(List.of(), List.of(temporary.toFile().list()));
            assertFalse(Files.exists(Path.of("/proc/" + member.pid() + "/root" + left)));
        }
        finally
        {
            member.getOutputStream().close();
        }
        assertEquals(0, member.waitFor());
    }

    private void fill(final Path memory) throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final NodeSetup defaults = Setups.of(0, members, directory.resolve("member"));
        final List<SynodClient> clients = new ArrayList<>();
        try (SynodNode node = Nodes.start(defaults
            .with(NodeOptions.SEGMENT_LENGTH, 4 << 20)
            .with(NodeOptions.DURABILITY, Durability.WRITTEN)
            .with(NodeOptions.DRIVER_DIRECTORY, memory.resolve("driver").toString())))
        {
            // given: clients come until there is no room
            final List<Appender> appenders = new ArrayList<>();
            while (appenders.size() < MAX_CLIENTS && connects(appenders))
            {
                final ClientConfig config = SynodClient.builder(members).config();
                final SynodClient client =
                    config.withTransport(config.transport().withRequestTermLength(64 << 10)).connect();
                clients.add(client);
                appenders.add(client.newAppender());
            }
            final int served = appenders.size() - 1;
            assertTrue(served > 1 && served < MAX_CLIENTS - 1, () -> served + " clients");
            TestCluster.append(appenders.get(0), 1, 10, TestCluster.NOBODY);

            // when: one of those that are served leaves
            appenders.get(1).close();

            // then
            final Appender last = appenders.get(served);
            TestCluster.await("the last is served", () ->
            {
                appenders.get(0).poll(TestCluster.NOBODY);
                last.poll(TestCluster.NOBODY);
                return last.isConnected();
            });
            TestCluster.append(last, 1, 10, TestCluster.NOBODY);
            assertNull(node.fault());
            TestCluster.assertDecided(20, node);
        }
        finally
        {
            clients.forEach(SynodClient::close);
        }
    }

    /** Whether all are connected in the end; else the member says that there is no room. */
    private boolean connects(final List<Appender> appenders)
    {
        final boolean[] areConnected = new boolean[1];
        TestCluster.await("all are connected, or there is no room", () ->
        {
            areConnected[0] = true;
            for (final Appender appender : appenders)
            {
                appender.poll(TestCluster.NOBODY);
                areConnected[0] &= appender.isConnected();
            }
            return areConnected[0] || saysThatThereIsNoRoom();
        });
        return areConnected[0];
    }

    private boolean saysThatThereIsNoRoom()
    {
        try
        {
            return NodeReport.read(directory.resolve("member")).errors().stream()
                .anyMatch(error -> error.text().contains("no space for another stream"));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}

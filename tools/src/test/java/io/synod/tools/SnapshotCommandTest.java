// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.journal.Durability;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code ./synod snapshot} does with a member that runs, and says of its files. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class SnapshotCommandTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;

    @TempDir
    private Path directory;

    private final String members = "0=" + Processes.addresses(1).get(0).replaceFirst("^.*=", "");

    private SynodNode launch(final ReplicatedStateMachine machine) throws Exception
    {
        final NodeBuilder builder = SynodNode.builder(0, members, directory)
            .option("segmentLength", Integer.toString(SEGMENT_LENGTH)).durability(Durability.WRITTEN);
        final SynodNode node = (machine == null ? builder : builder.stateMachine(machine)).start();
        for (int i = 0; i < 10; i++)
        {
            node.append(new byte[100]).get(1, TimeUnit.MINUTES);
        }
        return node;
    }

    private Run snapshot(final String command)
    {
        return Processes.synod("snapshot", command, directory.toString());
    }

    private static void assertHolds(final String text, final String part)
    {
        assertTrue(text.contains(part), text);
    }

    @Test
    void snapshotIsTakenListedAndVerified() throws Exception
    {
        try (SynodNode node = launch(null))
        {
            assertEquals("no snapshots", snapshot("list").out().strip());
            assertEquals("no snapshots", snapshot("verify").out().strip());

            final Run take = Processes.synod("snapshot", "take", "--members", members);
            assertEquals(0, take.exitCode(), take.out() + take.err());
            assertHolds(take.out(), "member 0: snapshot up to sequence 10 written, ");
            final Run list = snapshot("list");
            assertEquals(0, list.exitCode(), list.err());
            assertTrue(list.out().matches("(?s)file .*\n[0-9a-f]{16}\\.snapshot +10 +[0-9]+ +[0-9.]+ K?i?B +20.*"),
                list.out());

            node.append(new byte[100]).get(1, TimeUnit.MINUTES);
            assertEquals(0, Processes.synod("snapshot", "take", "--members", members, "--id", "0").exitCode());
            final Run json = Processes.synod("snapshot", "list", directory.toString(), "--json");
            assertEquals(2, json.out().lines().count(), json.out());
            assertHolds(json.out().lines().findFirst().orElseThrow(), "\"lastSequence\":11,\"slot\":");
        }
        final Run verify = Processes.synod("snapshot", "verify", directory.resolve("snapshots").toString());
        assertEquals(0, verify.exitCode(), verify.out() + verify.err());
        assertEquals(2, verify.out().lines().filter(line -> line.startsWith("sound: snapshot ")).count(), verify.out());
        assertHolds(verify.out(), "not whether a state machine can restore");
        findsDamage();
    }

    private void findsDamage() throws IOException
    {
        final Path newest = directory.resolve("snapshots").resolve(snapshot("list").out().lines()
            .skip(1).findFirst().orElseThrow().split(" ")[0]);
        try (FileChannel file = FileChannel.open(newest, StandardOpenOption.WRITE))
        {
            file.write(ByteBuffer.wrap(new byte[]{77}), 64 + 12 + 3);
        }
        assertEquals(0, snapshot("list").exitCode());
        final Run inside = snapshot("verify");
        assertEquals(1, inside.exitCode(), inside.out());
        assertHolds(inside.out(), "damaged: snapshot " + newest.getFileName() + " at byte ");
        assertHolds(inside.out(), "sound: snapshot ");

        try (FileChannel file = FileChannel.open(newest, StandardOpenOption.WRITE))
        {
            file.truncate(file.size() - 1);
        }
        for (final String command : new String[]{"list", "verify"})
        {
            final Run run = snapshot(command);
            assertEquals(1, run.exitCode(), run.out());
            assertHolds(run.out(), "damaged: snapshot " + newest.getFileName());
        }
    }

    @Test
    void memberSaysWhyItTakesNone() throws Exception
    {
        try (SynodNode node = launch((command, reply) -> reply.reply(command.buffer(), command.offset(), 1)))
        {
            final Run take = Processes.synod("snapshot", "take", "--members", members);
            assertEquals(1, take.exitCode(), take.out() + take.err());
            assertHolds(take.out(), "member 0: no snapshot: its state machine does not implement 'snapshot'");
            assertEquals(null, node.fault());
        }
    }

    @Test
    void mistakesAreNamed() throws IOException
    {
        final Run wrong = snapshot("verify");
        assertEquals(2, wrong.exitCode());
        assertHolds(wrong.err(), "is not a member's data directory: it contains neither 'journal' nor 'snapshots'");
        final Run none = Processes.synod("snapshot", "list", directory.resolve("snapshots").toString());
        assertEquals(2, none.exitCode());
        Files.createDirectory(directory.resolve("journal"));
        assertEquals(0, snapshot("verify").exitCode());

        final Run stranger =
            Processes.synod("snapshot", "take", "--members", members, "--id", "3", "--timeout", "100ms");
        assertEquals(2, stranger.exitCode());
        assertHolds(stranger.err(), "--id=3 is not a member");
        final Run nobody = Processes.synod("snapshot", "take", "--members", members, "--timeout", "100ms");
        assertEquals(3, nobody.exitCode());
        assertHolds(nobody.out(), "member 0: no response");
        assertEquals(2, Processes.synod("snapshot", "take", "--members", members, "--timeout", "0s").exitCode());
    }
}

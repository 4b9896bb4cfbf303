// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.SnapshotFiles;
import io.synod.machine.AnswerCache;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.SkipList;
import io.synod.session.LogState;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** Writes and transfers the snapshots of a state machine that uses {@link SnapshotFiles}. */
class FileSnapshotsTest
{
    private static final int LENGTH = 100_000;

    private final List<String> events = new ArrayList<>();

    @TempDir
    Path directory;

    private final class Machine implements ReplicatedStateMachine, ReplicatedStateMachine.Snapshot
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            throw new AssertionError("there are no commands");
        }

        @Override
        public Snapshot snapshot()
        {
            return this;
        }

        @Override
        public void restore(final InputStream in)
        {
            events.add("restore");
        }

        @Override
        public void writeTo(final OutputStream out) throws IOException
        {
            SnapshotFiles.write(directory.resolve("state"), out);
        }

        @Override
        public boolean isFrozen()
        {
            return false;
        }

        @Override
        public void close()
        {
            events.add("close");
        }
    }

    private Applier newApplier()
    {
        return new Applier((slot, entry) -> false, new Machine(),
            (session, request, sequence, buffer, offset, length) -> {}, new DigestHistory(), SkipList.empty(),
            new AnswerCache(1));
    }

    private SnapshotStore storeWith(final String member, final String... names) throws IOException
    {
        for (final String name : names)
        {
            Files.writeString(Files.createDirectories(directory.resolve("state")).resolve(name), name.repeat(LENGTH));
        }
        final SnapshotStore store =
            SnapshotStore.open(new DiskSnapshotStorage(Files.createDirectory(directory.resolve(member))), false);
        final Applier applier = newApplier();
        applier.stopAfter(0);
        final UnsafeBuffer none = new UnsafeBuffer(new byte[0]);
        final LogState log = new LogState(names.length, 256, 1, 0, none, none, none);
        new SnapshotJob(store, 1, log, applier.takeSnapshot(), 1, problem -> fail(problem),
            () -> events.add("released with " + pool(member).length + " files read")).run();
        IoUtil.delete(directory.resolve("state").toFile(), false);

        return store;
    }

    private File[] pool(final String member)
    {
        return directory.resolve(member).resolve("snapshots").toFile().listFiles((parent, name) ->
            name.endsWith(".file"));
    }

    /** A replica that closes, for example because it has moved, interrupts its snapshot. */
    @Test
    void anInterruptedSnapshotIsNoError() throws IOException
    {
        final SnapshotStore store = SnapshotStore.open(new DiskSnapshotStorage(directory), false);
        final UnsafeBuffer none = new UnsafeBuffer(new byte[0]);
        final List<Throwable> reported = new ArrayList<>();
        final SnapshotJob job =
            new SnapshotJob(store, 1, new LogState(1, 256, 1, 0, none, none, none), null, 1, reported::add, () -> {});

        Thread.currentThread().interrupt();
        job.run();

        assertTrue(Thread.interrupted());
        assertEquals(List.of(), reported);
    }

    @Test
    void commandsDoNotWaitWhileFilesAreRead() throws IOException
    {
        storeWith("member", "a", "b");

        assertEquals(List.of("close", "released with 0 files read"), events);
        assertEquals(2, pool("member").length);
    }

    @Test
    void aDamagedFileIsFoundBeforeTheStateMachineGivesUpItsState() throws IOException
    {
        final SnapshotStore store = storeWith("member", "a");
        Files.writeString(pool("member")[0].toPath(), "b".repeat(LENGTH));
        final Applier applier = newApplier();
        try (SnapshotReader reader = store.open(store.list().get(0)))
        {
            assertThrows(SnapshotDamage.class, () -> SnapshotSections.restore(reader, applier));
        }

        assertTrue(applier.isStateWhole());
        assertFalse(events.contains("restore"));
    }

    @Test
    void oneWindowCompletesATransferThatSkipsFilesAndItsRestStartsNoOther() throws IOException
    {
        final SnapshotMailbox from = new SnapshotMailbox();
        final SnapshotMailbox to = new SnapshotMailbox();
        final SnapshotStore store = storeWith("member", "a", "c");
        final SnapshotStore peer = storeWith("peer", "a", "b", "c");
        try (SnapshotTransfer sender = new SnapshotTransfer(peer, from, true, ex -> fail(ex));
            SnapshotTransfer receiver = new SnapshotTransfer(store, to, true, ex -> fail(ex)))
        {
            from.requests.add(new SnapshotMailbox.Request(1, 1, 0, 0));
            sender.work(0);
            from.toSend.read(to.received::write);
            receiver.work(0);
        }

        assertEquals(3, to.complete.remove().slot());
        store.verify(store.list().get(0));
        assertEquals(2 + 3, directory.resolve("member/snapshots").toFile().list().length, "no partial file");
    }

    @Test
    void deletesATransferThatTheMemberNoLongerNeeds() throws IOException
    {
        final SnapshotMailbox from = new SnapshotMailbox();
        final SnapshotMailbox to = new SnapshotMailbox();
        final SnapshotStore store = storeWith("member", "a");
        final SnapshotStore peer = storeWith("peer", "b", "c", "d", "e", "f", "g");
        try (SnapshotTransfer sender = new SnapshotTransfer(peer, from, true, ex -> fail(ex));
            SnapshotTransfer receiver = new SnapshotTransfer(store, to, true, ex -> fail(ex)))
        {
            from.requests.add(new SnapshotMailbox.Request(1, 1, 0, 0));
            sender.work(0);
            from.toSend.read(to.received::write);
            to.neededSlot = 6;
            receiver.work(0);
            assertTrue(pool("member").length > 1);

            to.neededSlot = 7;
            receiver.work(0);
            assertEquals(SnapshotMailbox.Progress.NONE, to.progress);
            assertEquals(1 + 1, directory.resolve("member/snapshots").toFile().list().length);
        }
    }

    @Test
    void aRecoverySkipsASnapshotWithADamagedFile() throws IOException
    {
        final SnapshotStore store = storeWith("member", "a");
        Files.writeString(pool("member")[0].toPath(), "b".repeat(LENGTH));
        try (SnapshotWriter writer = store.create(new SnapshotHead(2, 256, 9, 0, 1)))
        {
            writer.finish();
        }

        try (SnapshotReader reader = SnapshotSections.openForBackup(store, 1, 2, false, true, damage -> {}))
        {
            assertEquals(2, reader.head().slot());
        }
    }
}

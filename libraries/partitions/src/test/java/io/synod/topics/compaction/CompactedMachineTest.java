// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the model leaves out: failures, the triggers of a cleaning, real sizes, and offline use. */
class CompactedMachineTest
{
    private static final Duration MOMENT = Duration.ofMillis(100);

    @TempDir
    Path directory;

    private final History history = new History();
    private final VirtualTime time = new VirtualTime();
    private final Cleaner cleaner =
        new Cleaner(time.executor, time::nowNs, new CleanerLimits(100, 1000, 100, 4, 500, 2000, 20_000_000));
    private LogOptions options;
    private ModelReplica replica;

    private void start(final String... configs)
    {
        options = FakeHost.options(configs);
        replica = new ModelReplica(directory.resolve("scratch"), history, () -> options, cleaner, time);
    }

    private static byte[] record(final int key, final int length)
    {
        final byte[] value = new byte[length];
        new Random(key).nextBytes(value);
        return new RecordFormat(RecordFormat.utf8("k" + key), List.of(), OptionalLong.empty(), value).encode();
    }

    private void append(final byte[] command)
    {
        history.add(time.nowNs(), command);
        replica.apply(1);
    }

    private void write(final int count, final int keys)
    {
        IntStream.range(0, count).forEach(index -> append(record(index % keys, 60)));
    }

    /** Returns the number of records. */
    private int readAll()
    {
        final CheckedReader reader = new CheckedReader(history, CleanerSettings.of(options), 1);
        boolean continues = true;
        while (continues)
        {
            continues = reader.accept(replica.machine.page(reader.nextSequence, reader.nextByte, 500), time.nowNs());
        }
        assertEquals(history.endSequence(), reader.nextSequence);
        return reader.delivered;
    }

    /** Puts directories in the place of the next files, so that writes fail and reads do not. */
    private List<Path> blockNewFiles() throws IOException
    {
        final Path files = replica.files().get(0).getParent();
        final List<Path> blockers = IntStream.range(0, 50).mapToObj(number -> files.resolve(Integer.toString(number)))
            .filter(Files::notExists).toList();
        blockers.forEach(path -> assertTrue(path.toFile().mkdir()));
        return blockers;
    }

    @Test
    void aFewRecordsAreCleanedOnlyAfterTheSegmentTime() throws Exception
    {
        start("segment.ms=5000");
        write(4, 1);
        replica.snapshot().call();
        time.run(Duration.ofMillis(4900));
        assertEquals(4, readAll());
        time.run(Duration.ofMillis(200));
        assertEquals(List.of(1, 1, 4L), List.of(readAll(), replica.host.renewals, replica.host.truncatedThrough));
    }

    @Test
    void theJournalIsErasedBeforeTheMaximumLag()
    {
        start("max.compaction.lag.ms=5000");
        write(4, 1);
        time.run(Duration.ofMillis(4700));
        assertEquals(List.of(1, 4L), List.of(readAll(), replica.host.erasedThrough));
    }

    @Test
    void aBrokenInvariantLeavesTheFilesAsTheyAre()
    {
        final CompactedLog log = new CompactedLog(directory, cleaner, null);
        final byte[] open = new TransactionTag(1, (short)0, 1).wrap(record(0, 1));
        final List<byte[]> commands = List.of(record(0, 1), record(1, 1), open);
        for (int index = 0; index < commands.size(); index++)
        {
            log.onCommand(index + 1, 1, new UnsafeBuffer(commands.get(index)), 0, commands.get(index).length);
            log.seal();
        }
        final List<Segment> all = log.view().segments();

        assertThrows(Verify.Violation.class, () -> log.deleteFirst(all));
        assertThrows(Verify.Violation.class, () -> log.deleteFirst(all.subList(1, 2)));
        assertThrows(Verify.Violation.class, () -> log.replace(all.subList(0, 1), List.of(), 1));
        assertThrows(Verify.Violation.class, () -> log.replace(all.subList(0, 1), all.subList(1, 2), 0));
        assertThrows(Verify.Violation.class, () -> log.onCleaned(3, 1, 1));
        assertThrows(Verify.Violation.class, () -> log.onCommand(3, 1, new UnsafeBuffer(open), 0, open.length));
        assertEquals(all, log.view().segments());
    }

    @Test
    void aCleaningWaitsForTheDirtyRatioAndKeepsUnchangedFiles() throws Exception
    {
        start("segment.ms=10");
        write(300, 300);
        time.run(Duration.ofSeconds(1));
        final List<Path> before = replica.files();
        IntStream.range(0, 50).forEach(index -> append(record(299, 60)));
        time.run(Duration.ofSeconds(10));
        assertEquals(350, readAll());

        IntStream.range(0, 400).forEach(index -> append(record(299, 60)));
        time.run(Duration.ofSeconds(1));
        assertEquals(300, readAll());
        assertTrue(replica.files().stream().filter(before::contains).count() >= 2, replica.files()::toString);
    }

    @Test
    void retentionBySizeKeepsAtLeastThatSize()
    {
        start("cleanup.policy=compact,delete", "retention.bytes=5000", "segment.bytes=1000");
        write(300, 300);
        time.run(Duration.ofSeconds(1));
        final CompactedStatus status = replica.machine.status();
        assertTrue(status.diskBytes() >= 4000 && status.diskBytes() < 6500, status::toString);
        assertEquals(301 - status.firstSequence(), readAll());
    }

    @Test
    void abortedRecordsAreRemovedLongBeforeTheMinimumLag()
    {
        start("min.compaction.lag.ms=100000000");
        write(2, 1);
        for (int number = 0; number < 100; number++)
        {
            final TransactionTag tag = new TransactionTag(1, (short)0, number);
            append(tag.wrap(record(0, 60)));
            append(tag.marker(false, 1));
        }
        time.run(Duration.ofSeconds(1));
        assertTrue(replica.machine.status().diskBytes() < 1500, replica.machine.status()::toString);
        assertEquals(2, readAll());
    }

    @Test
    void nothingExpiresWhileTheClockIsUnchecked()
    {
        final AtomicLong nowNs = new AtomicLong();
        final FakeHost host = new FakeHost(directory, history, nowNs::get);
        final CompactedMachine machine = new CompactedMachine(
            directory, () -> FakeHost.options("cleanup.policy=compact,delete", "retention.ms=1"), cleaner, host);
        machine.apply(1, time.nowNs(), new UnsafeBuffer(record(0, 1)), 0, record(0, 1).length);
        time.run(Duration.ofSeconds(1));
        assertEquals(1, machine.status().firstSequence());
        nowNs.set(time.nowNs());
        time.run(MOMENT);
        assertEquals(2, machine.status().firstSequence());
    }

    @Test
    void commandsWaitInTheHeapWhileTheyCannotBeWritten() throws Exception
    {
        start();
        write(5, 100);
        replica.snapshot().call();
        final List<Path> blockers = blockNewFiles();
        write(15, 100);
        time.run(MOMENT);
        assertTrue(replica.host.alarm.contains("free disk space"), replica.host.alarm);
        assertEquals(20, readAll());
        assertThrows(UncheckedIOException.class, replica::snapshot);

        blockers.forEach(path -> assertTrue(path.toFile().delete()));
        time.run(MOMENT);
        assertNull(replica.host.alarm);
        assertEquals(0, cleaner.unwritten.get());
        replica.restore(replica.snapshot().call());
        assertTrue(readAll() >= 15);
    }

    @Test
    void theReplicaStopsWhenTooManyCommandsWait() throws Exception
    {
        start();
        write(5, 100);
        replica.snapshot().call();
        blockNewFiles();
        final Exception thrown = assertThrows(UncheckedIOException.class, () -> write(100, 100));
        assertTrue(thrown.getMessage().contains("free disk space, and restart"), thrown.getMessage());
        replica.machine.close();
        assertEquals(0, cleaner.unwritten.get());
    }

    @Test
    void aFailedCleaningIsReportedLosesNothingAndIsRetried() throws Exception
    {
        start();
        write(50, 5);
        replica.snapshot().call();
        final List<Path> blockers = blockNewFiles();
        time.run(MOMENT);
        assertEquals(Optional.of(replica.host.alarm), replica.machine.status().failure());
        assertEquals(List.of(1, 50), List.of(replica.host.errors.size(), readAll()));

        blockers.forEach(path -> IoUtil.delete(path.toFile(), true));
        time.run(Duration.ofSeconds(1));
        assertNull(replica.host.alarm);
        assertEquals(5, readAll());
    }

    @Test
    void everyDamagedByteFailsReadsAndSnapshots() throws Exception
    {
        start("segment.ms=10");
        write(3, 3);
        time.run(Duration.ofSeconds(1));
        write(1, 3);
        replica.snapshot().call();
        assertEquals(2, replica.files().size());
        for (final Path file : replica.files())
        {
            final byte[] intact = Files.readAllBytes(file);
            for (int at = 0; at < 2 * intact.length; at++)
            {
                final byte[] damaged = Arrays.copyOf(intact, at < intact.length ? intact.length : at - intact.length);
                if (at < intact.length)
                {
                    damaged[at] ^= 1;
                }
                Files.write(file, damaged);
                assertInstanceOf(
                    DamagedSegmentException.class, assertThrows(UncheckedIOException.class, this::readAll).getCause());
            }
            assertThrows(DamagedSegmentException.class, replica.snapshot()::call);
            Files.write(file, intact);
        }
        time.run(MOMENT);
        assertTrue(replica.host.alarm.contains("is damaged at byte"), replica.host.alarm);
        replica.restore(replica.snapshot().call());
        time.run(MOMENT);
        assertNull(replica.host.alarm);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void noSnapshotHasAFileWhoseFsyncHasFailed() throws Exception
    {
        start();
        append(record(0, SegmentFiles.SYNC_LENGTH));
        final Path file = replica.files().get(0);
        final Path aside = Files.move(file, directory.resolve("aside"));
        // This device rejects fsync.
        Files.createSymbolicLink(file, Path.of("/dev/null"));
        assertTrue(time.runOne());
        Files.move(aside, file, StandardCopyOption.REPLACE_EXISTING);
        final Exception thrown = assertThrows(DamagedSegmentException.class, replica.snapshot()::call);
        assertTrue(thrown.getMessage().contains("fsync"), thrown.getMessage());
    }

    @Test
    void anInterruptDisturbsNeitherCommandsNorTheCleaner()
    {
        start();
        Thread.currentThread().interrupt();
        try
        {
            write(48, 5);
            time.run(Duration.ofSeconds(1));
            assertEquals(List.of(), replica.host.errors);
            assertTrue(readAll() < 20);
        }
        finally
        {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void aTruncatedSnapshotLeavesTheOldState() throws Exception
    {
        start();
        write(3, 2);
        final ModelReplica.Image image = replica.snapshot().call();
        write(3, 2);
        time.run(MOMENT);
        final List<Path> files = replica.files();
        for (int length = 0; length < image.bytes().length; length += 7)
        {
            final InputStream in = new ByteArrayInputStream(image.bytes(), 0, length);
            assertThrows(IOException.class, () -> replica.machine.restore(in));
        }
        assertEquals(files, replica.files());
        assertEquals(6, readAll());
    }

    @Test
    void anOfflineInstanceConvertsALogWithTheLargestRecord() throws Exception
    {
        final byte[] command = record(1, LargeRecord.MAX_LENGTH - record(1, 0).length);
        final LargeRecord large = new LargeRecord(0, 0, command.length, OptionalLong.empty());
        final List<Supplier<byte[]>> commands = new ArrayList<>();
        // The fragments of this stub were truncated.
        commands.add(large.startingAt(90)::stub);
        commands.add(() -> record(1, 10));
        IntStream.range(0, 34).map(index -> index * (1_000_000 - LargeRecord.HEADER_LENGTH))
            .forEach(
                from -> commands.add(() -> large.startingAt(from == 0 ? 0 : 102).fragment(command, from, 1_000_000)));
        commands.add(large.startingAt(102)::stub);
        try (CompactedMachine machine = CompactedMachine.offline(directory.resolve("offline"), FakeHost.options(), 100))
        {
            long sequence = 100;
            for (final Supplier<byte[]> each : commands)
            {
                final byte[] bytes = each.get();
                machine.apply(sequence++, 1, new UnsafeBuffer(bytes), 0, bytes.length);
            }
            machine.compact(2);
            int from = 0;
            do
            {
                final CompactedPage page = machine.page(from == 0 ? 1 : sequence - 1, from, 1);
                final byte[] part = page.records().get(0).bytes();
                assertTrue(
                    page.encode().length <= ReplicatedStateMachine.Reply.MAX_LENGTH && page.firstSequence() == 100);
                assertTrue(Arrays.equals(command, from, from + part.length, part, 0, part.length));
                assertEquals(page.nextByte() == 0 ? command.length : page.nextByte(), from + part.length);
                from = page.nextByte();
            }
            while (from > 0);
            assertTrue(machine.status().diskBytes() < command.length + 100);
        }
        assertEquals(0, directory.resolve("offline").toFile().list().length);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.IoUtil;

import io.synod.LogOptions;
import io.synod.topics.format.RecordFormat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Interleaves random commands, cleaning steps, snapshots, restores and readers on replicas without threads. At the end,
 * the replicas must settle on exactly the latest records.
 */
final class CompactionModel
{
    private static final int STEPS = 1500;
    private static final int REPLICAS = 2;

    private final Random random;
    private final Path directory;
    private final History history = new History();
    private final VirtualTime time = new VirtualTime();
    private final Cleaner cleaner;
    private final CleanerSettings settings;
    private final List<Traffic> writers = new ArrayList<>();
    private final List<ModelReplica> replicas = new ArrayList<>();
    private final List<CheckedReader> readers = new ArrayList<>();
    private final Map<ModelReplica, Callable<ModelReplica.Image>> unwritten = new LinkedHashMap<>();
    private final List<ModelReplica.Image> images = new ArrayList<>();
    private LogOptions options;

    private CompactionModel(final long seed, final Path directory)
    {
        random = new Random(new SplittableRandom(seed).nextLong());
        this.directory = directory;
        options = FakeHost.options(random);
        settings = CleanerSettings.of(options);
        cleaner = new Cleaner(time.executor, time::nowNs, FakeHost.limits(random));
        final int keys = 2 << random.nextInt(5);
        IntStream.range(0, 3).forEach(index -> writers.add(new Traffic(random, keys)));
        IntStream.range(0, REPLICAS).forEach(index -> replicas.add(start(index)));
    }

    static void run(final long seed) throws Exception
    {
        final Path directory = Files.createTempDirectory("synod-model-");
        try
        {
            final CompactionModel model = new CompactionModel(seed, directory);
            for (int step = 0; step < STEPS; step++)
            {
                model.step();
            }
            model.settle();
        }
        catch (final AssertionError | RuntimeException | IOException ex)
        {
            throw new AssertionError("seed " + seed + ": " + ex, ex);
        }
        finally
        {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private ModelReplica start(final int index)
    {
        return new ModelReplica(directory.resolve("scratch" + index), history, () -> options, cleaner, time);
    }

    private <T> T any(final List<T> items)
    {
        return items.get(random.nextInt(items.size()));
    }

    private void step() throws Exception
    {
        final int choice = random.nextInt(1000);
        final ModelReplica replica = any(replicas);
        if (choice < 250)
        {
            final Traffic writer = any(writers);
            writer.onAppended(append(writer.next()));
        }
        else if (choice < 450)
        {
            replica.apply(1 + random.nextInt(8));
        }
        else if (choice < 700)
        {
            IntStream.range(0, 1 << random.nextInt(6)).forEach(task -> time.runOne());
        }
        else if (choice < 850)
        {
            read(replica);
        }
        else if (choice < 970)
        {
            time.skip(choice == 850 ? FragmentRuns.TIMEOUT_NS : TimeUnit.MILLISECONDS.toNanos(random.nextInt(60)));
        }
        else if (choice < 992)
        {
            snapshot(replica);
        }
        else if (choice < 997 && !images.isEmpty())
        {
            replica.restore(images.get(Math.max(0, images.size() - 1 - random.nextInt(2))));
        }
        else
        {
            restart(replica);
        }
        assertEquals(List.of(), replica.host.errors);
    }

    private long append(final List<byte[]> commands)
    {
        final long first = history.endSequence();
        commands.forEach(command -> history.add(time.nowNs(), command));
        return first;
    }

    private void read(final ModelReplica replica)
    {
        if (readers.size() < 3)
        {
            readers.add(new CheckedReader(
                history, settings, random.nextBoolean() ? 1 : 1 + random.nextLong(history.endSequence())));
        }
        final CheckedReader reader = any(readers);
        for (int pages = 1 << random.nextInt(5); pages > 0; pages--)
        {
            if (!readPage(reader, replica))
            {
                readers.remove(reader);
                return;
            }
        }
    }

    private boolean readPage(final CheckedReader reader, final ModelReplica replica)
    {
        final int maxBytes = random.nextInt(1000);
        final Optional<CompactedPage> sealed = maxBytes % 2 == 0 && reader.nextByte == 0 ?
            replica.machine.sealedPage(reader.nextSequence, maxBytes) : Optional.empty();
        final CompactedPage page = sealed.orElseGet(
            () -> CompactedPage.decode(replica.machine.page(reader.nextSequence, reader.nextByte, maxBytes).encode()));
        final int length =
            page.records().stream().mapToInt(part -> CompactedPage.PART_OVERHEAD + part.bytes().length).sum();
        assertTrue(length <= cleaner.limits.pageLength() && (length <= maxBytes || page.records().size() == 1));
        return reader.accept(page, time.nowNs());
    }

    private void snapshot(final ModelReplica replica) throws Exception
    {
        if (unwritten.containsKey(replica))
        {
            images.add(unwritten.remove(replica).call());
        }
        else
        {
            unwritten.put(replica, replica.snapshot());
        }
    }

    private void restart(final ModelReplica replica) throws IOException
    {
        final int index = replicas.indexOf(replica);
        unwritten.remove(replica);
        replica.machine.close();
        IoUtil.delete(replica.host.scratchDirectory().toFile(), false);
        replicas.set(index, start(index));
        if (!images.isEmpty())
        {
            replicas.get(index).restore(images.get(images.size() - 1));
        }
    }

    private void settle() throws Exception
    {
        for (final Callable<ModelReplica.Image> snapshot : unwritten.values())
        {
            snapshot.call();
        }
        replicas.forEach(replica -> replica.apply(Integer.MAX_VALUE));
        replicas.forEach(replica -> assertEquals(List.copyOf(history.open.keySet()),
            List.copyOf(CompactedStatus.decode(replica.machine.status().encode()).openTransactions().keySet())));
        append(history.open.keySet().stream().map(tag -> tag.marker(random.nextBoolean(), 0)).toList());
        time.skip(FragmentRuns.TIMEOUT_NS);
        append(List.of(new RecordFormat(new byte[1], List.of(), OptionalLong.empty(), new byte[1]).encode()));
        replicas.forEach(replica -> replica.apply(Integer.MAX_VALUE));
        time.run(Duration.ofSeconds(10));

        // An idle partition must notice this.
        options = options.withProperty("topic.config.max.compaction.lag.ms", "15000");
        replicas.forEach(replica -> replica.host.optionsListener.run());
        time.run(Duration.ofSeconds(60));
        assertTrue(time.isIdle(), "a clean partition has no timer");
        for (final ModelReplica replica : replicas)
        {
            checkSettled(replica);
        }
    }

    private void checkSettled(final ModelReplica replica) throws IOException
    {
        final CheckedReader reader = new CheckedReader(history, settings, 1);
        for (int pages = 0; readPage(reader, replica); pages++)
        {
            assertTrue(pages < STEPS * 10, "the reader reaches the end");
        }
        final CompactedStatus status = replica.machine.status();
        assertEquals(history.endSequence(), reader.nextSequence);
        assertEquals(history.records.tailMap(status.firstSequence()).values().stream()
            .filter(each -> each.isCommitted() && !each.isTombstone() && history.successorOf(each).isEmpty()).count(),
            reader.delivered, "only the latest records remain");
        assertEquals(List.of(0L, Optional.empty(), List.of(), history.endSequence() - 1),
            List.of(status.dirtyBytes(), status.failure(), replica.host.errors, replica.host.truncatedThrough));
        assertTrue(replica.host.renewals > 0, "the member is asked to release the replaced files");
        assertEquals(status.diskBytes(), replica.files().stream().mapToLong(file -> file.toFile().length()).sum(),
            "no other files remain");
        assertTrue(settings.retentionNs() == CleanerSettings.NEVER || status.diskBytes() == 0, "all has expired");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.SnapshotFiles;
import io.synod.support.AttachedFiles;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@link SnapshotFiles} outside a member, where the stream carries the files. */
class SnapshotFilesTest
{
    @TempDir
    Path directory;

    private static byte[] written(final Path source) throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotFiles.write(source, out);

        return out.toByteArray();
    }

    private Path tree(final int length) throws IOException
    {
        final Path source = directory.resolve("source");
        Files.createDirectories(source.resolve("aa/empty"));
        Files.writeString(source.resolve("aa/bb"), "b".repeat(length));
        Files.writeString(source.resolve("cc"), "");

        return source;
    }

    @Test
    void readsExactlyWhatItHasWritten() throws IOException
    {
        final byte[] bytes = written(tree(200_001));
        final InputStream in = new ByteArrayInputStream(Arrays.copyOf(bytes, bytes.length + 3));
        final Path target = directory.resolve("new/target");

        SnapshotFiles.read(in, target);

        assertEquals(3, in.available());
        assertEquals("b".repeat(200_001), Files.readString(target.resolve("aa/bb")));
        assertTrue(Files.isDirectory(target.resolve("aa/empty")));
        assertArrayEquals(bytes, written(target));
    }

    @Test
    void rejectsSymbolicLinksAndATargetThatIsNotEmpty() throws IOException
    {
        final Path source = tree(1);
        final byte[] bytes = written(source);
        assertThrows(IOException.class,
            () -> SnapshotFiles.read(new ByteArrayInputStream(bytes), source.resolve("aa")));

        Files.createSymbolicLink(source.resolve("link"), source.resolve("cc"));
        assertThrows(IOException.class, () -> written(source));
    }

    @Test
    void attachesLargeFilesOnlyOnTheThreadOfTheSnapshot() throws Exception
    {
        final Path source = tree(64 << 10);
        final byte[] inline = written(source);
        final List<Path> attached = new ArrayList<>();
        final AttachedFiles files = AttachedFiles.use(file -> attached.add(file) ? 7 : 0, null);
        final byte[] manifest;
        try (files)
        {
            final FutureTask<byte[]> other = new FutureTask<>(() -> written(source));
            new Thread(other).start();
            assertArrayEquals(inline, other.get());
            manifest = written(source);
        }

        assertEquals(List.of(source.resolve("aa/bb")), attached);
        assertTrue(manifest.length < 100);
        assertThrows(IOException.class,
            () -> SnapshotFiles.read(new ByteArrayInputStream(manifest), directory.resolve("target")));
    }

    @Test
    void noNameLeadsOutOfTheDirectory() throws IOException
    {
        final byte[] empty = written(Files.createDirectory(directory.resolve("empty")));
        final Path target = directory.resolve("parent/target");
        for (final String name : List.of("../x", "..", ".", "", "a/../../x", directory + "/parent/x", "a//x", "x\0"))
        {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            final DataOutputStream out = new DataOutputStream(bytes);
            out.write(empty, 0, Long.BYTES);
            for (final String entry : List.of("a", name))
            {
                out.writeByte(1);
                out.writeUTF(entry);
            }
            out.writeByte(0);

            assertThrows(IOException.class,
                () -> SnapshotFiles.read(new ByteArrayInputStream(bytes.toByteArray()), target), name);
            assertEquals(List.of("target"), List.of(target.getParent().toFile().list()), name);
            IoUtil.delete(target.toFile(), false);
        }
    }

    @Test
    void malformedBytesFailWithAnIOExceptionAndCreateNothingOutside() throws IOException
    {
        final byte[] intact = written(tree(3));
        final byte[] values = {0, 1, 2, 3, 4, '.', '.', '/', -1, 127};
        final Path target = Files.createDirectory(directory.resolve("parent")).resolve("target");
        int rejected = 0;
        for (int seed = 0; seed < 500; seed++)
        {
            final SplittableRandom random = new SplittableRandom(seed);
            final byte[] bytes = Arrays.copyOf(intact, seed % 5 == 0 ? 1 + random.nextInt(50) : intact.length);
            final int from = random.nextInt(bytes.length);
            final int limit = Math.min(bytes.length, from + 1 + seed % 2);
            Arrays.fill(bytes, from, limit, values[random.nextInt(values.length)]);
            try
            {
                SnapshotFiles.read(new ByteArrayInputStream(bytes), target);
            }
            catch (final IOException expected)
            {
                rejected++;
            }
            IoUtil.delete(target.toFile(), false);
            assertEquals(0, target.getParent().toFile().list().length, "seed " + seed);
        }
        assertTrue(rejected > 250 && rejected < 500, "rejected " + rejected);
    }

    @Test
    void aStateMachineWithFilesPassesTheSimulation()
    {
        final AtomicInteger instances = new AtomicInteger();
        final AtomicInteger restores = new AtomicInteger();

        Simulation.of(() -> new Drawers(directory.resolve("state" + instances.incrementAndGet()), restores))
            .clients(2, random -> new byte[] {(byte)random.nextInt(3), (byte)random.nextInt()})
            .commands(40)
            .run(Seeds.first(2));

        assertTrue(restores.get() > 0);
    }

    /** A command replaces one file, and returns what it contained. */
    private record Drawers(Path home, AtomicInteger restores) implements ReplicatedStateMachine
    {
        Drawers
        {
            IoUtil.ensureDirectoryExists(home.toFile(), "state");
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            try
            {
                final Path file = home.resolve("drawer" + command.buffer().getByte(command.offset()));
                final byte[] old = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
                Files.deleteIfExists(file);
                Files.write(file, new byte[] {command.buffer().getByte(command.offset() + 1)});
                reply.reply(new UnsafeBuffer(old), 0, old.length);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }

        @Override
        public Snapshot snapshot()
        {
            return new Snapshot()
            {
                @Override
                public void writeTo(final OutputStream out) throws IOException
                {
                    SnapshotFiles.write(home, out);
                }

                @Override
                public boolean isFrozen()
                {
                    return false;
                }
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            restores.incrementAndGet();
            IoUtil.delete(home.toFile(), false);
            SnapshotFiles.read(in, home);
        }
    }
}

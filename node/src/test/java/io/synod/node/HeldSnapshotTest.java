// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.retention.RetentionConfig;
import io.synod.role.Timing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** State machines that apply nothing while their snapshot is written: clients must not wait for that. */
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("once")
final class HeldSnapshotTest
{
    private static final int SEGMENT_LENGTH = 4 << 20;

    @TempDir
    private Path directory;

    /** Counts commands. Its snapshot is written while no command is applied. */
    private static final class Counter implements ReplicatedStateMachine
    {
        private final AtomicInteger written = new AtomicInteger();
        private long count;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            count++;
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return new Snapshot()
            {
                @Override
                public boolean isFrozen()
                {
                    return false;
                }

                @Override
                public void writeTo(final OutputStream out) throws IOException
                {
                    out.write(ByteBuffer.allocate(Long.BYTES).putLong(count).array());
                    written.incrementAndGet();
                }
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            count = ByteBuffer.wrap(in.readNBytes(Long.BYTES)).getLong();
        }

        @Override
        public long digest()
        {
            return count;
        }
    }

    private static void append(final SynodNode node) throws InterruptedException
    {
        CompletableFuture<Long> last = null;
        for (int i = 0; i < 1000; i++)
        {
            last = node.append(new byte[1000]);
        }
        last.join();
    }

    private long newestSnapshot(final int memberId)
    {
        try (Stream<Path> files = Files.list(directory.resolve("member" + memberId).resolve("snapshots")))
        {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".snapshot"))
                .mapToLong(name -> Long.parseLong(name.substring(0, 16), 16)).max().orElse(0);
        }
        catch (final IOException removed)
        {
            return 0;
        }
    }

    @Test
    void theLeaderCopiesTheSnapshotsOfFollowers() throws Exception
    {
        final Counter[] machines = {new Counter(), new Counter(), new Counter()};
        final RetentionConfig retention = new RetentionConfig(0, RetentionConfig.ALL, SEGMENT_LENGTH);
        // A leader asks for a copy once per leader timeout, which must be shorter than the time between snapshots.
        try (TestCluster cluster = new TestCluster(directory, 3, i -> machines[i],
            config -> config.with(Setups.timing(Timing.defaults())).with(Setups.retention(retention))))
        {
            int copies = 0;
            for (int round = 0; round < 30 && copies < 3; round++)
            {
                final int leader = cluster.leader();
                final long newest = newestSnapshot(leader);
                final int written = machines[leader].written.get();
                while (newestSnapshot(leader) <= newest)
                {
                    append(cluster.node(0));
                }
                copies += machines[leader].written.get() == written ? 1 : 0;
            }
            assertEquals(3, copies);
            for (int i = 0; i < 3; i++)
            {
                assertNull(cluster.node(i).fault());
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Snapshots that users want, of a member with real files. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class SnapshotOrderTest
{
    private static final Duration SILENCE = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    /** Its snapshots are slow to write, and may fail. */
    private static final class SlowMachine implements ReplicatedStateMachine
    {
        private final CountDownLatch begun = new CountDownLatch(1);
        private final CountDownLatch mayEnd = new CountDownLatch(1);
        private volatile boolean isBroken;

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // It has no state.
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return out ->
            {
                begun.countDown();
                TestCluster.await(mayEnd);
                if (isBroken)
                {
                    throw new IOException("the state cannot be written");
                }
                out.write(1);
            };
        }

        @Override
        public void restore(final InputStream in)
        {
            // It has no state.
        }
    }

    @Test
    void oneIsWrittenAtATimeAndEachClientIsToldWhatBecameOfItsOwn() throws Exception
    {
        final SlowMachine machine = new SlowMachine();
        try (TestCluster cluster = new TestCluster(directory, 1, i -> machine);
            ClusterAdmin first = SynodClient.builder(cluster.members()).connectAdmin();
            ClusterAdmin second = SynodClient.builder(cluster.members()).connectAdmin())
        {
            cluster.node(0).append(new byte[8]).get(1, TimeUnit.MINUTES);
            final FutureTask<SnapshotAnswer> answer =
                new FutureTask<>(() -> first.takeSnapshot(0, SILENCE).orElseThrow());
            new Thread(answer).start();
            TestCluster.await(machine.begun);
            assertEquals(SnapshotOutcome.BUSY, second.takeSnapshot(0, SILENCE).orElseThrow().outcome());

            machine.mayEnd.countDown();
            assertEquals(SnapshotOutcome.WRITTEN, answer.get(1, TimeUnit.MINUTES).outcome());
            assertEquals(1, answer.get().sequence());

            machine.isBroken = true;
            assertEquals(SnapshotAnswer.without(SnapshotOutcome.FAILED), second.takeSnapshot(0, SILENCE).orElseThrow());
            assertNull(cluster.node(0).fault());
        }
    }
}

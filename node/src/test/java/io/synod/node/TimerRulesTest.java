// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.transport.client.SnapshotOutcome;

import static io.synod.node.ManualPlacement.resultOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A timer that could not fire on every member is refused or reported, and never dropped silently. */
final class TimerRulesTest
{
    private static final byte[] ANY = new byte[1];

    @TempDir
    private Path directory;
    private final String members = TestCluster.membersOn(TestCluster.freePorts(1));

    private static final class Ticking implements ReplicatedStateMachine
    {
        private final AtomicInteger ticks = new AtomicInteger();
        private final CompletableFuture<Throwable> refusal = new CompletableFuture<>();
        private boolean schedulesAtStart;
        private boolean schedulesInRestore;
        private volatile Timers timers;

        @Override
        public void onStart(final Timers newTimers)
        {
            timers = newTimers;
            if (schedulesAtStart)
            {
                timers.schedule(1, 0);
            }
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Commands only make the log advance.
        }

        @Override
        public void onTimer(final long timerId, final long timeNs)
        {
            ticks.incrementAndGet();
            timers.schedule(timerId, timeNs + 20_000_000L);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            try
            {
                timers.schedule(2, 0);
            }
            catch (final SynodException ex)
            {
                refusal.complete(ex);
                throw ex;
            }
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return out -> {};
        }

        @Override
        public void restore(final InputStream in)
        {
            if (schedulesInRestore)
            {
                timers.schedule(3, 0);
            }
        }
    }

    private SynodNode start(final Ticking machine)
    {
        return SynodNode.builder(0, members, directory).option("durability", "WRITTEN").option("segmentLength", "4m")
            .stateMachine(machine).start();
    }

    private void leaveSnapshotOf(final Ticking machine) throws Exception
    {
        try (SynodNode node = start(machine))
        {
            resultOf(node.submitAsync(ANY));
            assertEquals(SnapshotOutcome.WRITTEN,
                node.admin().takeSnapshot(0, Duration.ofNanos(TestCluster.DEADLINE_NS)).orElseThrow().outcome());
        }
    }

    private static Ticking schedulingAtStart()
    {
        final Ticking machine = new Ticking();
        machine.schedulesAtStart = true;
        return machine;
    }

    @Test
    void aTimerInAQueryOrOnAnotherThreadIsRefused() throws Exception
    {
        final Ticking machine = new Ticking();
        try (SynodNode node = start(machine))
        {
            assertThrows(ExecutionException.class, () -> resultOf(node.queryAsync(ANY, Consistency.LINEARIZABLE)));

            assertTrue(resultOf(machine.refusal).getMessage().startsWith("timers cannot be changed in onQuery"));
            resultOf(node.submitAsync(ANY));
        }
        assertThrows(SynodException.class, () -> machine.timers.cancel(2));
        assertEquals(0, machine.ticks.get());
    }

    @Test
    void aNewTimerInOnStartIsRefusedIfASnapshotWouldEraseIt() throws Exception
    {
        leaveSnapshotOf(new Ticking());

        final SynodException refusal = assertThrows(SynodException.class, () -> start(schedulingAtStart()).close());

        assertTrue(refusal.getMessage().startsWith("timer 1 cannot be scheduled in onStart"), refusal.getMessage());
    }

    @Test
    void aTimerThatOnStartHasAlwaysScheduledSurvivesASnapshot() throws Exception
    {
        leaveSnapshotOf(schedulingAtStart());

        final Ticking machine = schedulingAtStart();
        try (SynodNode node = start(machine))
        {
            TestCluster.await("it ticks", () -> machine.ticks.get() > 3 || node.fault() != null);
            assertTrue(node.metrics().contains("synod_alarm{kind=\"errors\"} 0"));
        }
    }

    @Test
    void aTimerThatOnlyRestoreSchedulesIsReported() throws Exception
    {
        leaveSnapshotOf(new Ticking());

        final Ticking machine = new Ticking();
        machine.schedulesInRestore = true;
        try (SynodNode node = start(machine))
        {
            TestCluster.await("an error is logged", () -> node.metrics().contains("synod_alarm{kind=\"errors\"} 1"));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.feed.EntryReader;
import io.synod.machine.ResultsFile;
import io.synod.machine.SkipList;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotStore;
import io.synod.testkit.Entries;
import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** A log of single commands, all of them short, that the replica's thread may apply in place of the applier's. */
@Timeout(value = 1, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ApplierAgentTest
{
    @TempDir
    private Path directory;

    private final ApplierMailbox mailbox = new ApplierMailbox(problem ->
    {
        throw new AssertionError(problem);
    }, new Sleeper());
    private final AtomicLong decided = new AtomicLong();
    private final AtomicLong applied = new AtomicLong();
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch mayAnswer = new CountDownLatch(1);
    private final Machine machine = new Machine();
    private final Progress progress = new Progress();
    private ApplierAgent agent;

    private final class Progress implements ApplierProgress
    {
        private boolean wantsWrites;
        private long written;

        @Override
        public void onApplied(final long sequence)
        {
            applied.set(sequence);
        }

        @Override
        public boolean isWriteDue()
        {
            return wantsWrites && written != applied.get();
        }

        @Override
        public void writeIfDue()
        {
            written = applied.get();
        }
    }

    private final class Machine implements ReplicatedStateMachine
    {
        private int commands;
        private boolean isBroken;
        private boolean waitsForChange;

        @Override
        public boolean isShort(final Command command)
        {
            return true;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            commands++;
            if (isBroken)
            {
                throw new IllegalStateException("broken");
            }
            reply.reply(new UnsafeBuffer(new byte[1]), 0, 1);
        }

        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            if (waitsForChange)
            {
                query.waitForChange();
                return;
            }
            asked.countDown();
            try
            {
                mayAnswer.await();
            }
            catch (final InterruptedException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
    }

    @BeforeEach
    void start() throws IOException
    {
        startWith(mailbox, SystemNanoClock.INSTANCE);
    }

    private void startWith(final ApplierMailbox box, final NanoClock clock) throws IOException
    {
        final EntryReader log = (slot, into) ->
        {
            final Entry entry = Entries.batch(slot, Ballot.pack(1, 0), slot, 1, slot);
            into.slot(slot).kind(entry.kind()).firstSequence(slot).body(entry.buffer(), entry.offset(), entry.length());
            return true;
        };
        agent = new ApplierAgent(log, machine, box, decided::get, progress, (memberId, sequence, effect) ->
            new IllegalStateException(effect), 0, 8, SkipList.read(directory), new ResultsFile(directory),
            SnapshotStore.open(new DiskSnapshotStorage(directory), false), clock);
        assertFalse(box.applyShort(1), "it has not restored its snapshot yet");
        assertTrue(box.snapshots().isRestoring());
        agent.onStart();
        assertFalse(box.snapshots().isRestoring());
        // The replica thread would do this.
        box.health().answeringStateId = box.health().stateId;
    }

    private void ask()
    {
        assertTrue(mailbox.inbox().putQuery(new UnsafeBuffer(new byte[PendingQuery.HEADER_LENGTH])));
    }

    @Test
    void aNamedLogDoesNotSpinUntilItAsksWaitingQueriesAgain() throws IOException
    {
        final ApplierMailbox small = new ApplierMailbox(
            problem -> fail(problem), new Sleeper(), new Sleeper(), ApplierMailbox.DEFAULT_LENGTHS, true);
        startWith(small, () -> 0);
        machine.waitsForChange = true;
        assertTrue(small.inbox().putQuery(new UnsafeBuffer(new byte[PendingQuery.HEADER_LENGTH])));
        agent.doWork();

        decided.set(1);
        agent.doWork();
        assertEquals(0, agent.doWork());
    }

    @Test
    void appliesAFewCommandsAndLeavesManyToTheApplier()
    {
        assertTrue(mailbox.applyShort(2));
        assertEquals(2, machine.commands);
        assertEquals(2, applied.get());

        assertFalse(mailbox.applyShort(100));
        decided.set(100);
        agent.doWork();
        agent.doWork();
        assertEquals(100, machine.commands);
    }

    @Test
    void theReplyToAShortCommandGoesPastTheRingUnlessAnEarlierOneIsThere()
    {
        final List<Long> sent = new ArrayList<>();
        final AtomicBoolean hasRoom = new AtomicBoolean(true);
        final ControlledMessageHandler host = (type, buffer, index, length) ->
            hasRoom.get() && sent.add(buffer.getLong(index + 2 * Long.BYTES)) ? Action.CONTINUE : Action.ABORT;
        mailbox.outbox().directHandler(host);
        mailbox.outbox().answerFrom(1);

        assertTrue(mailbox.applyShort(1));
        assertEquals(List.of(1L), sent);
        assertEquals(0, mailbox.outbox().read(host));

        hasRoom.set(false);
        assertTrue(mailbox.applyShort(2));
        hasRoom.set(true);
        assertTrue(mailbox.applyShort(3));
        assertEquals(2, mailbox.outbox().read(host));
        assertEquals(List.of(1L, 2L, 3L), sent);
    }

    @Test
    void doesNotWaitWhileTheApplierUsesTheMachine() throws Exception
    {
        ask();
        final CompletableFuture<Integer> step = CompletableFuture.supplyAsync(agent::doWork);
        asked.await();
        assertFalse(mailbox.applyShort(1));
        assertEquals(0, machine.commands);

        mayAnswer.countDown();
        step.get();
        assertTrue(mailbox.applyShort(1));
    }

    @Test
    void wakesTheApplierForQueriesThatWaitForAChange()
    {
        machine.waitsForChange = true;
        ask();
        agent.doWork();
        assertFalse(mailbox.applyShort(1));
        assertEquals(1, machine.commands);
    }

    @Test
    void leavesWritesToTheApplier()
    {
        progress.wantsWrites = true;
        assertFalse(mailbox.applyShort(1), "the applier must be woken");
        assertEquals(1, applied.get());
        assertEquals(0, progress.written);
        agent.doWork();
        assertEquals(1, progress.written);

        assertFalse(mailbox.applyShort(2));
        agent.onClose();
        assertEquals(2, progress.written);
    }

    @Test
    void leavesSnapshotsToTheApplier()
    {
        mailbox.snapshots().request(1);
        assertFalse(mailbox.applyShort(1));
        assertEquals(0, machine.commands);
    }

    @Test
    void nobodyUsesTheMachineAfterAnException()
    {
        machine.isBroken = true;
        assertThrows(RuntimeException.class, () -> mailbox.applyShort(1));
        assertFalse(mailbox.applyShort(1));
        decided.set(1);
        assertEquals(0, agent.doWork());
        assertEquals(1, machine.commands);
    }
}

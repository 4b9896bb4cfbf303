// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.ReplicatedStateMachine;
import io.synod.feed.EntryReader;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.DivergenceDetector;
import io.synod.machine.MachineQuery;
import io.synod.machine.ReplyCache;
import io.synod.machine.SkipList;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.StateDigests;

/**
 * Runs a state machine on the applier thread: applies decided commands, passes replies to the replica thread, and
 * compares digests of the state with the other members. The replica thread may also apply <i>short</i> commands, which
 * take microseconds. A lock ensures that only one of the two threads uses the state machine. A <i>turn</i> is one
 * period of holding that lock.
 */
public final class ApplierAgent implements Agent
{
    private static final int ENTRY_LIMIT = 64;
    /** The most entries that the replica thread applies in one turn. */
    private static final int MAX_SHORT = 4;
    private static final int WINDOW = StateDigests.MAX_DIGESTS;
    private static final long IDLE_NS = 200_000_000L;

    private final EntryReader reader;
    private final ReplicatedStateMachine machine;
    private final Applier applier;
    private final DigestHistory history;
    private final DivergenceDetector detector;
    private final ApplierMailbox mailbox;
    private final ApplierOutbox outbox;
    private final NanoClock clock;
    private final MachineSnapshots snapshots;
    private final LongSupplier decidedThrough;
    private final LongConsumer onApplied;
    private final DivergenceReports divergences;
    private final int memberId;
    private final long[] window = new long[WINDOW];
    private final StateDigests.Digests windowDigests = index -> window[index];
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[DigestMessage.MAX_LENGTH]);
    private final ReplyCache replies;
    private final ControlledMessageHandler onMessage = this::onMessage;
    private final MachineQueries queries;
    /** Held by the thread that uses the machine. */
    private final ReentrantLock turn = new ReentrantLock();
    /** Whether the machine may be used. False before startup, during a turn, and after a turn that threw. */
    private boolean isReady;
    private long sentSequence;
    private long changedNs;
    private boolean isPeerReported;
    private boolean hasNewDigests;

    /**
     * @param mailbox        shared with the replica thread.
     * @param decidedThrough the last slot that this thread may read.
     * @param onApplied      gets the last applied sequence.
     */
    public ApplierAgent(
        final EntryReader reader,
        final ReplicatedStateMachine machine,
        final ApplierMailbox mailbox,
        final LongSupplier decidedThrough,
        final LongConsumer onApplied,
        final DivergenceReports divergences,
        final int memberId,
        final int answersPerSession,
        final SkipList skips,
        final SnapshotStore store,
        final NanoClock clock)
    {
        this.reader = reader;
        this.machine = machine;
        this.mailbox = mailbox;
        outbox = mailbox.outbox();
        this.clock = clock;
        this.memberId = memberId;
        this.decidedThrough = decidedThrough;
        this.onApplied = onApplied;
        this.divergences = divergences;
        history = mailbox.isSmall() ? DigestHistory.small() : new DigestHistory();
        detector = new DivergenceDetector(history, mailbox.inbox().memberCount());
        replies = new ReplyCache(answersPerSession);
        applier = new Applier(reader, machine, outbox, history, skips, replies);
        queries = new MachineQueries(mailbox, applier, new MachineQuery(machine, applier, history), clock);
        snapshots = new MachineSnapshots(applier, store, mailbox.snapshots(), mailbox::report);
        mailbox.shortWork(this::applyShort);
    }

    private ControlledMessageHandler.Action onMessage(
        final int type, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (type == ApplierInbox.TAKEN)
        {
            replies.onTaken(buffer.getLong(index), buffer.getLong(index + 8));
        }
        else if (type == ApplierInbox.ASKED)
        {
            replies.onAsked(buffer.getLong(index), buffer.getLong(index + 8));
        }
        else
        {
            final int count = DigestMessage.read(buffer, index, length, window);
            detector.onDigests(type - 1, DigestMessage.lastSequence(buffer, index), window, count);
            hasNewDigests = true;
        }
        return ControlledMessageHandler.Action.CONTINUE;
    }

    @Override
    public void onStart()
    {
        turn.lock();
        try
        {
            snapshots.restoreNewest();
            onRestored();
            isReady = true;
        }
        finally
        {
            endTurn();
        }
    }

    /**
     * Releases the lock, and clears any interrupt status that the state machine has set. An interrupt would stop the
     * current thread, which may be the replica thread.
     */
    private void endTurn()
    {
        Thread.interrupted();
        turn.unlock();
    }

    /**
     * Publishes the applied sequence after a restore. Digests from before the snapshot are unknown, so they are marked
     * as sent.
     */
    private void onRestored()
    {
        sentSequence = Math.max(sentSequence, history.restoredThrough());
        onApplied.accept(history.lastSequence());
    }

    @Override
    public int doWork()
    {
        if (!turn.tryLock())
        {
            // Report work so that this thread stays awake: the replica thread's turn takes only microseconds.
            YieldingIdleStrategy.INSTANCE.idle();
            return 1;
        }
        try
        {
            if (!isReady)
            {
                // The replica thread's turn has ended with an exception, which stops the node.
                return 0;
            }
            isReady = false;
            final int workCount = applyAndCompare();
            isReady = true;
            return workCount;
        }
        finally
        {
            endTurn();
        }
    }

    private int applyAndCompare()
    {
        // Read the decided slot before checking for a snapshot request, so that the applier cannot pass the requested
        // slot. The request is always made before later slots are decided.
        final long decided = decidedThrough.getAsLong();
        final long before = history.lastSequence();
        final boolean mayApply = snapshots.begin();
        int applied = mayApply ? applier.work(decided, ENTRY_LIMIT) : 0;
        if (applied == 0)
        {
            reader.releaseTruncated();
            applied = mayApply && mailbox.limit().reclaim() ? 1 : 0;
        }
        // Wake the replica thread first, because a query may take a long time.
        outbox.wakeReplica();
        applied += mayApply ? queries.work() : 0;
        snapshots.end();
        if (history.restoredThrough() > before)
        {
            onRestored();
        }
        final boolean isChanged = onApplied(before, decided);
        outbox.wakeReplica();
        final int received = mailbox.inbox().read(onMessage);
        if (hasNewDigests)
        {
            hasNewDigests = false;
            compare();
        }
        final long nowNs = clock.nanoTime();
        mailbox.tables().work(machine, nowNs);
        return applied + (isChanged ? 1 : 0) + received + sendDigests(nowNs);
    }

    private boolean onApplied(final long before, final long decided)
    {
        final boolean isChanged = history.lastSequence() != before;
        if (isChanged)
        {
            changedNs = clock.nanoTime();
            onApplied.accept(history.lastSequence());
        }
        mailbox.limit().onApplied();
        outbox.awaitTime(applier.awaitedTimeNs(decided));
        return isChanged;
    }

    /** Applies short commands on the replica thread. Returns true if the applier thread need not be woken. */
    private boolean applyShort(final long decided)
    {
        if (!turn.tryLock())
        {
            return false;
        }
        try
        {
            if (!isReady || !mailbox.snapshots().isQuiet())
            {
                return false;
            }
            isReady = false;
            final long before = history.lastSequence();
            outbox.onReplica(true);
            for (int i = 0; i < MAX_SHORT && applier.isShort(decided); i++)
            {
                applier.work(decided, 1);
            }
            outbox.onReplica(false);
            mailbox.snapshots().onApplied(applier.appliedThrough());
            onApplied(before, decided);
            // This only clears the outbox's wake flag: the caller is the replica thread, and polls for answers next.
            outbox.wakeReplica();
            isReady = true;
            return applier.appliedThrough() >= decided && !queries.areWaiting();
        }
        finally
        {
            endTurn();
        }
    }

    /** Sends digests to the other members after every {@link #WINDOW} commands, or after a pause in commands. */
    private int sendDigests(final long nowNs)
    {
        final long last = history.lastSequence();
        final long nextFull = (sentSequence / WINDOW + 1) * WINDOW;
        final boolean isIdle = last > sentSequence && nowNs - changedNs >= IDLE_NS;
        final long through = nextFull <= last ? nextFull : isIdle ? last : 0;
        if (through == 0)
        {
            return 0;
        }
        final int count = (int)Math.min(WINDOW, through - history.restoredThrough());
        for (int i = 0; i < count; i++)
        {
            window[i] = history.digest(through - count + 1 + i);
        }
        // Skip digests that are no longer retained. That happens during a long replay at startup, and the peers no
        // longer have them either.
        if (!history.has(through - count + 1) ||
            outbox.putDigests(scratch, DigestMessage.write(scratch, through, count, windowDigests)))
        {
            sentSequence = through;
        }
        return 1;
    }

    private void compare()
    {
        detector.memberCount(mailbox.inbox().memberCount());
        final long sequence = detector.judge();
        if (sequence != DivergenceDetector.NONE)
        {
            throw divergences.report(memberId, sequence, "this member is stopped: a majority has another state. " +
                "First check that it hosts the same state machines as the others");
        }
        if (detector.divergedMember() >= 0 && !isPeerReported)
        {
            isPeerReported = true;
            mailbox.report(divergences.report(detector.divergedMember(), detector.divergedSequence(),
                "a majority, this member included, has another state"));
        }
    }

    @Override
    public void onClose()
    {
        turn.lock();
        try
        {
            mailbox.limit().onClose();
        }
        finally
        {
            turn.unlock();
        }
    }

    @Override
    public String roleName()
    {
        return "synod-applier-" + memberId;
    }
}

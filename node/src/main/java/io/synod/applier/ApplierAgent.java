// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.feed.EntryReader;
import io.synod.machine.AnswerCache;
import io.synod.machine.Applier;
import io.synod.machine.DigestHistory;
import io.synod.machine.MachineCalls;
import io.synod.machine.MachineQuery;
import io.synod.machine.RawReplayVerifier;
import io.synod.machine.ReplayVerifier;
import io.synod.machine.ResultsFile;
import io.synod.machine.ServiceStates;
import io.synod.machine.SkipList;
import io.synod.protocol.MemberSet;
import io.synod.snapshot.SnapshotStore;
import io.synod.transport.client.MachineMethod;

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

    private final EntryReader reader;
    private final ReplicatedStateMachine machine;
    private final Applier applier;
    private final DigestHistory history;
    private final StateComparison comparison;
    private final MachineCalls calls;
    private final ApplierMailbox mailbox;
    private final ApplierOutbox outbox;
    private final NanoClock clock;
    private final MachineSnapshots snapshots;
    private final LongSupplier decidedThrough;
    private final ApplierProgress progress;
    private final int memberId;
    private final AnswerCache answers;
    private final ControlledMessageHandler onMessage = this::onMessage;
    private final MachineQueries queries;
    private final BadSteps badSteps;
    private final ReplayVerifier replay;
    private final RawReplayVerifier rawReplay;
    /** Held by the thread that uses the machine. */
    private final ReentrantLock turn = new ReentrantLock();
    /** Whether the machine may be used. False before startup, during a turn, and after a turn that threw. */
    private boolean isReady;

    /**
     * @param mailbox        shared with the replica thread.
     * @param decidedThrough the last slot that this thread may read.
     */
    public ApplierAgent(
        final EntryReader reader,
        final ReplicatedStateMachine machine,
        final ApplierMailbox mailbox,
        final LongSupplier decidedThrough,
        final ApplierProgress progress,
        final DivergenceReports divergences,
        final int memberId,
        final int answersPerSession,
        final SkipList skips,
        final ResultsFile results,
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
        this.progress = progress;
        history = mailbox.isSmall() ? DigestHistory.small() : new DigestHistory();
        calls = mailbox.health().calls();
        badSteps = new BadSteps(skips, calls, mailbox.snapshots()::appliedThrough);
        mailbox.health().badSteps(badSteps);
        answers = new AnswerCache(answersPerSession);
        applier = new Applier(reader, machine, outbox, history, skips, answers, calls,
            timerId -> MachineSnapshots.isStartTimer(store, timerId));
        applier.versions().mayWaitForSnapshot(true);
        applier.versions().refuseOthersThan(machine.namedParts());
        mailbox.versions(applier.versions().versioned());
        mailbox.snapshots().services(new ServiceStates(machine, applier.versions()));
        mailbox.health().hashes = applier.hashes();
        comparison = new StateComparison(applier, history, mailbox, divergences, memberId, clock.nanoTime());
        queries = new MachineQueries(mailbox, applier, new MachineQuery(machine, applier, history), clock);
        snapshots =
            new MachineSnapshots(applier, store, mailbox.snapshots(), mailbox.snapshots().trial(), mailbox::report);
        replay = new ReplayVerifier(applier, history, results, mailbox::report);
        rawReplay = new RawReplayVerifier(applier, history, results, mailbox.health()::isClosing, mailbox::report);
        mailbox.shortWork(this::applyShort);
    }

    /** See {@link ReplicatedStateMachine.Timers#onLimitHidden}. */
    public boolean isLimitHidden()
    {
        return applier.isLimitHidden();
    }

    private ControlledMessageHandler.Action onMessage(
        final int type, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (type == ApplierInbox.TAKEN)
        {
            answers.onTaken(buffer.getLong(index), buffer.getLong(index + 8));
        }
        else if (type == ApplierInbox.ASKED)
        {
            answers.onAsked(buffer.getLong(index), buffer.getLong(index + 8));
        }
        else if (type >= ApplierInbox.SAMPLE)
        {
            comparison.onSample(type - ApplierInbox.SAMPLE, buffer, index, length);
        }
        else
        {
            comparison.onDigests(type - 1, buffer, index, length);
        }
        return ControlledMessageHandler.Action.CONTINUE;
    }

    @Override
    public void onStart()
    {
        turn.lock();
        try
        {
            calls.enter(MachineMethod.SNAPSHOT);
            snapshots.trial().start();
            calls.exit();
            snapshots.restoreNewest();
            proveReplay();
            progress.onApplied(history.lastSequence());
            progress.writeIfDue();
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
        if (snapshots.restoreReceived())
        {
            comparison.onRestored();
        }
        proveReplay();
        final boolean mayApply = snapshots.begin();
        int applied = mayApply ? apply(decided, ENTRY_LIMIT) : 0;
        if (applied == 0)
        {
            reader.releaseTruncated();
            applied = mayApply && mailbox.limit().reclaim(calls) ? 1 : 0;
        }
        proveReplay();
        // Publish the progress and wake the replica thread first, because a query may take a long time.
        mailbox.snapshots().onApplied(applier.appliedThrough());
        outbox.wakeReplica();
        final boolean isVerified = !replay.isPending() && !rawReplay.isPending();
        final int asked = isVerified && mayApply && mailbox.health().mayAnswer() ? queries.work() : 0;
        if (asked > 0)
        {
            comparison.onQueries();
        }
        snapshots.end();
        final boolean isChanged = onApplied(before, decided);
        outbox.wakeReplica();
        progress.writeIfDue();
        final int received = mailbox.inbox().read(onMessage);
        final long nowNs = clock.nanoTime();
        final int compared = comparison.work(nowNs, decided, !mailbox.snapshots().isBlocked());
        outbox.wakeReplica();
        mailbox.tables().work(machine, calls, nowNs);
        return applied + asked + (isChanged ? 1 : 0) + received + compared + tryMigrations();
    }

    private void proveReplay()
    {
        if (replay.hasServices() && !mailbox.snapshots().isBlocked())
        {
            final int members = MemberSet.size(mailbox.health().members);
            if (mailbox.health().isOutvoted)
            {
                replay.onOutvoted();
            }
            replay.check(members, mailbox.health().storedThrough);
            replay.work(clock.nanoTime(), members);
        }
        if (rawReplay.hasMachines() && !mailbox.snapshots().isBlocked())
        {
            if (mailbox.health().isOutvoted)
            {
                rawReplay.onOutvoted();
            }
            rawReplay.check(
                MemberSet.size(mailbox.health().members) == 0 ? Long.MAX_VALUE : mailbox.health().storedThrough);
            rawReplay.work(clock.nanoTime());
        }
    }

    private int tryMigrations()
    {
        int tried = 0;
        for (final MigrationTrial migration : mailbox.health().migrations)
        {
            // While a snapshot is being written, another thread uses the state.
            tried += mailbox.snapshots().isBlocked() ? 0 : migration.runIfWanted(applier, clock, mailbox);
        }
        return tried;
    }

    private int apply(final long decided, final int entryLimit)
    {
        try
        {
            return applier.work(rawReplay.applicable(replay.applicable(badSteps.applicable(decided))), entryLimit);
        }
        catch (final StateMachineFault fault)
        {
            recordFailure(fault);
            throw fault;
        }
    }

    /**
     * After a short command, this syncs a file on the replica thread. That happens once, just before this log's replica
     * stops, and must come first: without the file, a restart would run the command again.
     */
    private void recordFailure(final StateMachineFault fault)
    {
        try
        {
            // The state machine may have left an interrupt, which would fail the write.
            Thread.interrupted();
            badSteps.onFailure();
        }
        catch (final IOException | OutOfMemoryError ex)
        {
            fault.addSuppressed(ex);
        }
    }

    private boolean onApplied(final long before, final long decided)
    {
        final boolean isChanged = history.lastSequence() != before;
        if (isChanged)
        {
            progress.onApplied(history.lastSequence());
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
                apply(decided, 1);
            }
            outbox.onReplica(false);
            mailbox.snapshots().onApplied(applier.appliedThrough());
            onApplied(before, decided);
            // This only clears the outbox's wake flag: the caller is the replica thread, and polls for answers next.
            outbox.wakeReplica();
            isReady = true;
            // A named log's applier sleeps until it is woken, but has to sample the state once the log is idle again.
            return applier.appliedThrough() >= decided && !queries.areWaiting() && !progress.isWriteDue() &&
                !(mailbox.isSmall() && comparison.isIdle() && MemberSet.size(mailbox.health().members) > 1);
        }
        finally
        {
            endTurn();
        }
    }

    @Override
    public void onClose()
    {
        turn.lock();
        try
        {
            // The interrupt that stops this thread would fail the writes.
            Thread.interrupted();
            progress.writeIfDue();
            if (isReady && !mailbox.snapshots().isBlocked())
            {
                replay.onClose();
                rawReplay.onClose();
            }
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

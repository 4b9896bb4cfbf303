// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongPredicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.StateMachineFault;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.feed.EntryReader;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Rejection;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;
import io.synod.protocol.VersionDescriptor;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.BatchCursor;
import io.synod.transport.client.MachineMethod;

/**
 * Applies the decided log to a state machine, entry by entry. It pauses while the {@link AnswerSink} has no space for
 * replies. It reads no clock, and takes the time from the entries. One thread at a time may use it.
 */
public final class Applier
{
    private static final long SKIP_PRIME = 0x100000001b3L;
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final EntryReader reader;
    private final ReplicatedStateMachine machine;
    private final AnswerSink results;
    private final DigestHistory digests;
    private final SkipList skips;
    private final AnswerCache answers;
    private final MachineCalls calls;
    private final Sampler sampler;
    private final RawResults rawResults;
    private final MachineVersions versions;
    private final ReplicatedTimers timers = new ReplicatedTimers();
    private final GuardedTimers guardedTimers;
    private final Entry entry = new Entry();
    private final BatchCursor batch = new BatchCursor();
    private final AppliedCommand current = new AppliedCommand(batch);
    private final ReplicatedStateMachine.Reply reply = this::reply;
    private final ShortWork shortWork;
    private long nextSlot = Slot.FIRST;
    private long timeNs;
    /** The last slot for which due timers were fired. */
    private long timedSlot = Slot.NONE;
    /** No entry after this slot is applied. */
    private long stopSlot = Long.MAX_VALUE;
    /** False from the start of a snapshot restore until it has succeeded. */
    private boolean isStateWhole = true;
    private boolean isApplying;
    private boolean isAnswered;
    private long machineDigest;

    /** A hash of all skipped commands and timers. It is mixed into each state digest to expose unequal skip lists. */
    private long skippedDigest;

    public Applier(
        final EntryReader reader,
        final ReplicatedStateMachine machine,
        final AnswerSink results,
        final DigestHistory digests,
        final SkipList skips,
        final AnswerCache answers)
    {
        this(reader, machine, results, digests, skips, answers, new MachineCalls(), timerId -> true);
    }

    /**
     * Starts the machine.
     *
     * @param calls        is told about each call of the machine.
     * @param isStartTimer whether {@code onStart} may schedule the timer with this id.
     */
    public Applier(
        final EntryReader reader,
        final ReplicatedStateMachine machine,
        final AnswerSink results,
        final DigestHistory digests,
        final SkipList skips,
        final AnswerCache answers,
        final MachineCalls calls,
        final LongPredicate isStartTimer)
    {
        this.reader = reader;
        this.machine = machine;
        this.results = results;
        this.digests = digests;
        this.skips = skips;
        this.answers = answers;
        this.calls = calls;
        sampler = new Sampler(machine, calls);
        rawResults = new RawResults(machine);
        versions = new MachineVersions(machine);
        shortWork = new ShortWork(reader, machine, calls, sampler);
        guardedTimers = new GuardedTimers(timers, calls, isStartTimer);
        calls.enter(MachineMethod.ON_START);
        machine.onStart(guardedTimers);
        calls.exit();
    }

    /**
     * Makes a new applier begin after a slot, without a snapshot. It skips the commands up to {@code lastSequence},
     * which may lie in later slots.
     */
    public void startAfter(final long slot, final long lastSequence, final long slotTimeNs)
    {
        Verify.that(nextSlot == Slot.FIRST, "only a new applier can skip slots");
        nextSlot = slot + 1;
        timeNs = slotTimeNs;
        digests.onRestored(lastSequence);
    }

    /** Applies up to {@code entryLimit} decided entries, but none after the slot passed to {@link #stopAfter}. */
    public int work(final long decidedThrough, final int entryLimit)
    {
        Verify.that(isStateWhole, "no snapshot could be restored: another one must be, before commands are applied");
        if (!answers.repeat(results))
        {
            return 0;
        }
        final long lastSlot = Math.min(decidedThrough, stopSlot);
        int applied = 0;
        while (applied < entryLimit && results.ensureSpace() && nextSlot <= lastSlot &&
            reader.read(nextSlot, entry) && apply())
        {
            nextSlot++;
            applied++;
            if (sampler.isDueAfter(entry))
            {
                sampler.hashIfDue(entry);
                sample();
            }
            sampler.onApplied(entry);
        }
        return applied;
    }

    /**
     * Whether {@link #work} would apply the next entry within microseconds. False if there is no next entry, or the
     * machine does not declare the entry quick to apply.
     */
    public boolean isShort(final long decidedThrough)
    {
        return isStateWhole && nextSlot <= decidedThrough && !answers.isRepeating() &&
            shortWork.isShortEntry(nextSlot, timers.nextDeadlineNs());
    }

    /**
     * Applies the current entry. Returns false if there is no space for replies. The entry is then read again later,
     * and resumed at the next command.
     */
    private boolean apply()
    {
        timeNs = entry.timeNs();
        if (timedSlot != nextSlot)
        {
            // Fire timers only once per entry. Timers set by this entry's commands must fire at the next entry on every
            // member, even if this member was interrupted by back pressure within the entry.
            timedSlot = nextSlot;
            if (entry.kind() == EntryKind.RESTORED)
            {
                applyRestored();
            }
            if (timers.nextDeadlineNs() <= timeNs)
            {
                applyTimers();
            }
        }
        if (entry.kind() == EntryKind.VERSION)
        {
            return applyVersion();
        }
        if (entry.kind() != EntryKind.BATCH)
        {
            applySession();
            return true;
        }
        batch.wrap(entry.buffer(), entry.offset(), entry.length(), entry.firstSequence())
            .skipTo(digests.lastSequence() + 1);
        while (results.ensureSpace())
        {
            if (!batch.next())
            {
                return true;
            }
            applyCommand(batch.sequence());
        }
        return false;
    }

    /**
     * Only as many timers as existed before count as progress. So a long burst is not reported as stuck, but a timer
     * that keeps rescheduling itself is.
     */
    private void applyTimers()
    {
        calls.enter(MachineMethod.ON_TIMER);
        for (long left = timers.size(); timers.nextDeadlineNs() <= timeNs; left--)
        {
            applyTimer(timers.take());
            if (left > 0)
            {
                calls.onProgress();
            }
        }
        calls.exit();
    }

    /** Returns false if the code of the version has been deleted, and a snapshot must take its place. */
    private boolean applyVersion()
    {
        final DirectBuffer body = entry.buffer();
        final int at = entry.offset();
        if (versions.checkWaitsAt(VersionDescriptor.key(body, at), VersionDescriptor.version(body, at)))
        {
            return false;
        }
        calls.enter(MachineMethod.ON_UPGRADE);
        versions.activate(VersionDescriptor.key(body, at), VersionDescriptor.version(body, at),
            VersionDescriptor.schema(body, at), timeNs, digests.lastSequence());
        calls.exit();
        return true;
    }

    private void applySession()
    {
        if (entry.kind() == EntryKind.SESSION_OPEN)
        {
            answers.open(nextSlot);
        }
        else if (entry.kind() == EntryKind.SESSION_CLOSE)
        {
            answers.close(BatchDescriptor.sessionId(entry.buffer(), entry.offset()));
        }
        else if (entry.kind() == EntryKind.REJECTION)
        {
            // The cache would take a gap for lost answers. The client ignores these, because it gets the rejection.
            for (int i = 0; i < Rejection.count(entry.buffer(), entry.offset()); i++)
            {
                answers.add(BatchDescriptor.sessionId(entry.buffer(), entry.offset()),
                    BatchDescriptor.requestId(entry.buffer(), entry.offset()) + i, AnswerLimits.SKIPPED, EMPTY, 0, 0);
            }
        }
    }

    private void applyCommand(final long sequence)
    {
        isAnswered = false;
        final boolean isSkipped = isSkipped(false, sequence);
        if (isSkipped || skips.hasCommand(sequence))
        {
            skip(sequence);
        }
        else
        {
            callMachine(sequence);
        }
        digests.onApplied(sequence, machineDigest ^ skippedDigest);
        if (!isAnswered)
        {
            sendResult(isSkipped ? AnswerLimits.SKIPPED : sequence, EMPTY, 0, 0);
        }
    }

    /** Whether {@code synod skip} has named a command or timer of the current entry. */
    private boolean isSkipped(final boolean isTimer, final long id)
    {
        return skips.hasStep(isTimer, id, nextSlot, timeNs);
    }

    /**
     * Caches and sends a reply. A client may have asked this member for every answer ({@link AnswerCache#onAsked}).
     * That client is answered even if a command has no reply, or dates from before this member became leader. The
     * sequence is the command's, {@link AnswerSink#LOST} or {@link AnswerLimits#SKIPPED}.
     */
    private void sendResult(final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final long session = batch.sessionId();
        if (answers.add(session, batch.requestId(), sequence, buffer, offset, length))
        {
            results.onResultAgain(session, batch.requestId(), sequence, buffer, offset, length);
        }
        else if (isAnswered && sequence != AnswerSink.LOST)
        {
            results.onResult(session, batch.requestId(), sequence, buffer, offset, length);
        }
    }

    private void callMachine(final long sequence)
    {
        try
        {
            isApplying = true;
            calls.onStep(false, sequence, nextSlot, timeNs);
            calls.enter(MachineMethod.ON_COMMAND);
            machine.onCommand(current.at(timeNs), reply);
            current.endCall();
            isApplying = false;
            calls.enter(MachineMethod.DIGEST);
            machineDigest = machine.digest();
        }
        catch (final InternalError ex)
        {
            // The command could not be read from the journal.
            throw ex;
        }
        catch (final Throwable ex)
        {
            throw MachineFaults.inStep(calls.step(), sequence, ex);
        }
        if (isSkipped(false, sequence))
        {
            throw MachineFaults.skippedMeanwhile(calls.step(), sequence);
        }
        calls.exit();
    }

    /**
     * Notifies the machine that the log was restored from a backup. The machine must then skip the versions and fencing
     * tokens that were issued after the backup. This runs before any due timer, because a timer may issue new ones.
     */
    private void applyRestored()
    {
        try
        {
            calls.enter(MachineMethod.ON_RESTORED);
            machine.onRestored(timeNs);
            calls.exit();
        }
        catch (final Throwable ex)
        {
            throw MachineFaults.inMethod("onRestored", digests.lastSequence(), ex);
        }
    }

    private void applyTimer(final long timerId)
    {
        if (isSkipped(true, timerId) || skips.hasTimer(timerId, timeNs))
        {
            skip(timerId ^ timeNs);
            machine.onTimerSkipped(timerId);
            return;
        }
        try
        {
            calls.onStep(true, timerId, nextSlot, timeNs);
            machine.onTimer(timerId, timeNs);
        }
        catch (final Throwable ex)
        {
            throw MachineFaults.inStep(calls.step(), digests.lastSequence(), ex);
        }
        if (isSkipped(true, timerId))
        {
            throw MachineFaults.skippedMeanwhile(calls.step(), digests.lastSequence());
        }
    }

    private void skip(final long what)
    {
        skippedDigest = (skippedDigest ^ what) * SKIP_PRIME + 1;
    }

    private void reply(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isApplying || isAnswered)
        {
            throw new SynodException(Reason.MISUSE, isApplying ?
                "command " + batch.sequence() + " already has a reply: call reply at most once per command" :
                "no command is being applied: call reply only during onCommand");
        }
        if (length < 0)
        {
            throw new IllegalArgumentException("the reply has " + length + " bytes, but must have from 0 to " +
                ReplicatedStateMachine.Reply.MAX_LENGTH);
        }
        isAnswered = true;
        if (length <= ReplicatedStateMachine.Reply.MAX_LENGTH && machine.lacksDigest(current))
        {
            sampler.answers.add(timeNs, batch.sequence(), buffer, offset, length);
            rawResults.add(current, buffer, offset, length);
        }
        if (length > ReplicatedStateMachine.Reply.MAX_LENGTH)
        {
            // An exception would leave the command half applied. So only the client learns of the failure.
            results.onTooLong(batch.sequence(), length);
            sendResult(AnswerSink.LOST, EMPTY, 0, 0);
        }
        else if (!isSkipped(false, batch.sequence()))
        {
            sendResult(batch.sequence(), buffer, offset, length);
        }
    }

    /** Whether the state is that after a whole entry, so that {@link #sample} may be called. */
    public boolean isBetweenEntries()
    {
        return isStateWhole && timedSlot != nextSlot;
    }

    /** Adds a sample of the current state to the history. Returns false if the history already has the same. */
    public boolean sample()
    {
        try
        {
            return sampler.take(digests.samples().at(nextSlot - 1, digests.lastSequence()), skippedDigest);
        }
        catch (final Throwable ex)
        {
            throw MachineFaults.inMethod("digest", digests.lastSequence(), ex);
        }
    }

    /** Returns a sample of the current state that is not part of the history. */
    StateSample newSample()
    {
        final StateSample sample = new StateSample();
        sample.reset(nextSlot - 1, digests.lastSequence());
        sampler.take(sample, skippedDigest);
        return sample;
    }

    /**
     * Makes {@link #work} stop after a slot, for {@link #takeSnapshot}. If the applier is already past that slot, it
     * stops at the next entry boundary. {@link Long#MAX_VALUE} lets it continue without a snapshot.
     */
    public void stopAfter(final long slot)
    {
        final boolean isWithinEntry = timedSlot == nextSlot;
        stopSlot = Math.max(slot, isWithinEntry ? nextSlot : nextSlot - 1);
    }

    /** Whether {@link #stopAfter} was called since the last snapshot, and all entries through its slot are applied. */
    public boolean isStopped()
    {
        return nextSlot > stopSlot;
    }

    /**
     * Takes a snapshot at the last applied slot, and lets {@link #work} continue. Call it when {@link #isStopped} is
     * true. An exception from the machine is deferred to {@link MachineState#writeTo}. Any thread may write and close
     * the result. Returns null if the machine does not support snapshots.
     */
    public MachineState takeSnapshot()
    {
        Verify.that(isStopped(), "a snapshot is taken where the applier has stopped: slots", nextSlot - 1, stopSlot);
        Verify.that(isStateWhole, "no snapshot could be restored, so none can be taken");
        stopSlot = Long.MAX_VALUE;
        final ApplierState own = new ApplierState(nextSlot - 1, digests.lastSequence(), timeNs, machineDigest,
            skippedDigest, timers.copy(), versions.active(),
            answers.copy());
        calls.enter(MachineMethod.SNAPSHOT);
        final MachineState state = MachineState.take(machine, own, startTimers());
        calls.exit();
        rawResults.onSnapshot(nextSlot - 1);
        return state;
    }

    /** As {@link #takeSnapshot()}, but writing the snapshot fails unless it passes the trial, or needs none. */
    public MachineState takeSnapshot(final TrialRestore trial)
    {
        final StateSample expected = trial.isDue() ? newSample() : null;
        final MachineState state = takeSnapshot();
        return state == null ? null : state.testedBy(trial, machine, expected);
    }

    /**
     * Replaces the whole state with a snapshot's, and resumes after its slot. Cancels {@link #stopAfter}. The stream
     * must contain exactly what {@link MachineState#writeTo} wrote; it is not closed.
     *
     * @throws IOException if {@code in} throws it, or does not start like a snapshot.
     * @throws StateMachineFault if the machine throws anything, or leaves data unread. After either exception another
     *     snapshot may be restored; see {@link #isStateWhole}.
     */
    public void restore(final InputStream in) throws IOException
    {
        final MachineInput buffered = new MachineInput(in, calls);
        final ApplierState state = ApplierState.read(new DataInputStream(buffered));
        versions.checkSnapshot(state.versions(), state.lastSequence());
        isStateWhole = false;
        restoreMachine(buffered, state);
        timers.replaceBy(state.timers());
        answers.replaceBy(state.answers());
        digests.onRestored(state.lastSequence());
        sampler.hashes.onRestored();
        sampler.answers.onRestored(state.timeNs());
        rawResults.onRestored(state.appliedThrough());
        machineDigest = state.machineDigest();
        skippedDigest = state.skippedDigest();
        timeNs = state.timeNs();
        nextSlot = state.appliedThrough() + 1;
        timedSlot = Slot.NONE;
        stopSlot = Long.MAX_VALUE;
        isStateWhole = true;
    }

    /** The ids of the timers that the machine has scheduled in {@code onStart}, in ascending order. */
    public long[] startTimers()
    {
        return guardedTimers.setAtStart();
    }

    /** See {@link ReplicatedStateMachine.Timers#onLimitHidden}. */
    public boolean isLimitHidden()
    {
        return guardedTimers.isLimitHidden();
    }

    /** Returns, once, the timers that the machine has scheduled in {@code restore}, but that its snapshot lacked. */
    public long[] takeTimersLostInRestore()
    {
        return guardedTimers.takeLostInRestore();
    }

    /**
     * Whether {@link #work} may be called. False after a failed {@link #restore} that may have replaced part of the
     * state; another snapshot must then be restored.
     */
    public boolean isStateWhole()
    {
        return isStateWhole;
    }

    private void restoreMachine(final MachineInput in, final ApplierState state) throws IOException
    {
        final boolean isLeftUnread;
        try
        {
            calls.enter(MachineMethod.RESTORE);
            versions.restore(state.versions());
            machine.restore(in);
            isLeftUnread = in.skipUnread();
        }
        catch (final OutOfMemoryError ex)
        {
            // Not a bug in the state machine.
            throw ex;
        }
        catch (final Throwable ex)
        {
            in.throwFailure();
            throw MachineFaults.inRestore("threw " + ex + " while restoring", state, ex);
        }
        finally
        {
            calls.exit();
        }
        in.throwFailure();
        if (isLeftUnread)
        {
            throw MachineFaults.inRestore("did not read all of", state, null);
        }
    }

    /** The last slot whose entry was applied; 0 if there is none. */
    public long appliedThrough()
    {
        return nextSlot - 1;
    }

    public MachineVersions versions()
    {
        return versions;
    }

    public StateHashes hashes()
    {
        return sampler.hashes;
    }

    MachineCalls calls()
    {
        return calls;
    }

    RawResults rawResults()
    {
        return rawResults;
    }

    long skippedDigest()
    {
        return skippedDigest;
    }

    long timeNs()
    {
        return timeNs;
    }

    /**
     * The deadline of the next timer in nanoseconds since 1970; {@link Long#MAX_VALUE} if no timer is set, or decided
     * entries are left to apply. Timers fire only when an entry is applied, so the leader must append an entry at the
     * deadline even if no client does.
     */
    public long awaitedTimeNs(final long decidedThrough)
    {
        return nextSlot > decidedThrough ? timers.nextDeadlineNs() : Long.MAX_VALUE;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.Ballot;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.server.ClientService;
import io.synod.server.MachineAnswers;
import io.synod.transport.DigestAdapter;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerAdapter;
import io.synod.transport.PeerIdentity;
import io.synod.transport.SampleChannel;
import io.synod.transport.SkipChannel;
import io.synod.transport.VersionChannel;
import io.synod.transport.client.AnswerLimits;
import io.synod.transport.client.MachineMethod;

/**
 * The replica thread's part of running a state machine: sends the machine's replies and digests, passes queries to it,
 * and appends an empty entry (a <i>tick</i>) when one of its timers is due.
 */
public final class MachineBridge implements MachinePort
{
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);
    private static final long TICK_INTERVAL_NS = 10_000_000L;

    private final ApplierMailbox mailbox;
    private final ApplierOutbox outbox;
    private final Replica replica;
    private final ClientService service;
    private final DigestLinks links;
    private final AnswerGate gate;
    private final WithheldAnswers withheld = new WithheldAnswers();
    private final MachineWatch watch;
    private final VersionRollout rollout;
    private final SkipExchange skips;
    private final ControlledMessageHandler onMessage = this::onMessage;
    /**
     * The first command whose reply this member may send. Earlier commands were decided before this member started, so
     * an earlier leader sent their replies.
     */
    private final long firstAnswered;
    private final PendingQueries queries;
    /** Whether the last reply was left in the outbox, because its client's queue is full. */
    private boolean isClientFull;
    private boolean isMemberReady = true;
    /** Whether this step ends by waking the applier. */
    private boolean isWakeUpDue;
    private boolean hasPassedQueries;
    private long tickedNs;
    private long tickedBallot = Ballot.NONE;
    private long tickedSlot;

    /**
     * @param versions       returns the schema version of a peer, or a negative number if that is not known.
     * @param isLevelCurrent returns whether all members of the cluster run this release.
     * @param hasLease       reads the clocks again, and returns whether the replica's read lease is valid.
     */
    public MachineBridge(
        final ApplierMailbox mailbox,
        final Replica replica,
        final ClientService service,
        final PeerIdentity identity,
        final FrameSink sink,
        final IntUnaryOperator versions,
        final BooleanSupplier isLevelCurrent,
        final BooleanSupplier hasLease)
    {
        this.mailbox = mailbox;
        outbox = mailbox.outbox();
        this.replica = replica;
        this.service = service;
        firstAnswered = replica.decidedSequence() + 1;
        mailbox.health().storedThrough = Math.max(replica.decidedThrough(), replica.view().acceptedThrough());
        final QueryAnswerSink queryAnswers = (connectionId, nonce, result, answer, offset, length) ->
            service.machineAnswers().onMachineAnswer(connectionId, nonce, result, answer, offset, length);
        queries = new PendingQueries(replica, mailbox, client -> service.isConnected(client), queryAnswers, hasLease);
        outbox.directHandler(onMessage);
        links = new DigestLinks(mailbox, replica.view(), identity, sink);
        gate = new AnswerGate(mailbox, replica);
        watch = new MachineWatch(
            mailbox, replica, (connectionId, nonce) -> service.machineAnswers().onQueryRunning(connectionId, nonce));
        skips = new SkipExchange(mailbox, replica.view(), identity, sink);
        rollout = new VersionRollout(mailbox, replica, identity, sink, versions, isLevelCurrent);
    }

    /** Whether frames with this template id are for {@link #onFrame}. */
    public static boolean takes(final int templateId)
    {
        return templateId == DigestAdapter.TEMPLATE_ID || templateId == SampleChannel.TEMPLATE_ID ||
            templateId == SkipChannel.TEMPLATE_ID || VersionChannel.takes(templateId);
    }

    @Override
    public boolean isHosted()
    {
        return true;
    }

    @Override
    public boolean tryHoldCommand()
    {
        return rollout.tryHoldCommand();
    }

    @Override
    public void activateVersions()
    {
        rollout.onOrder();
    }

    @Override
    public void onAnswersAsked(final long connectionId, final long sessionId, final long fromRequest)
    {
        mailbox.inbox().putAsked(sessionId, fromRequest);
    }

    @Override
    public void onAnswersTaken(final long sessionId, final long throughRequest)
    {
        mailbox.inbox().putTaken(sessionId, throughRequest);
    }

    @Override
    public void onDecided()
    {
        isWakeUpDue |= !applyShort();
    }

    @Override
    public void endStep()
    {
        if (isWakeUpDue)
        {
            wake();
        }
        // Queries wake the applier one step later, so that the media driver first sends their check of the leadership.
        isWakeUpDue = hasPassedQueries;
    }

    @Override
    public void wake()
    {
        mailbox.applier().wake();
    }

    /** Whether the state has been compared with the peers' states since startup, as far as that is possible. */
    @Override
    public boolean isCompared()
    {
        return gate.isSettled();
    }

    /** Takes the place of {@link Replica#applicationReady}, which also depends on the state machine. */
    @Override
    public void memberReady(final boolean isReady)
    {
        isMemberReady = isReady;
        reportReadiness();
    }

    private void reportReadiness()
    {
        replica.applicationReady(isMemberReady && gate.isSettled() && watch.isReady());
    }

    /** The method in which the state machine is stuck; {@link MachineMethod#NONE} if it is not. */
    @Override
    public MachineMethod stuckMethod()
    {
        return watch.stuckMethod();
    }

    /**
     * Submits a query. The answer goes to {@link MachineAnswers#onMachineAnswer}.
     *
     * @param leastSequence the sequence that the state must include, or {@code AnswerLimits.LATEST}.
     * @param text          the query, which is copied.
     */
    @Override
    public void ask(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer text,
        final int offset,
        final int length)
    {
        if (length > ReplicatedStateMachine.Query.MAX_LENGTH)
        {
            service.machineAnswers().onMachineAnswer(connectionId, nonce, AnswerLimits.FAILED, EMPTY, 0, 0);
            return;
        }
        queries.add(connectionId, nonce, leastSequence, text, offset, length);
    }

    /** See {@link PendingQueries#work}. Call this after the replica's iteration. */
    @Override
    public int passQueries(final long nowNs)
    {
        final int passed = queries.work(nowNs);
        hasPassedQueries = passed > 0;
        return passed;
    }

    /** Handles a peer's digests, samples and messages about versions and skipped commands. */
    @Override
    public void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = PeerAdapter.templateId(buffer, offset, length);
        if (templateId == SkipChannel.TEMPLATE_ID)
        {
            skips.onFrame(buffer, offset, length);
        }
        else if (VersionChannel.takes(templateId))
        {
            rollout.onFrame(buffer, offset, length);
        }
        else
        {
            links.onFrame(buffer, offset, length);
        }
    }

    /**
     * Turns replies on or off, because only a leader sends them. Call this before entries decided under the new role
     * are published to the applier.
     */
    @Override
    public void onRole(final Role role)
    {
        outbox.answerFrom(role == Role.LEADER ? firstAnswered : ApplierOutbox.NEVER);
    }

    /** Sends the machine's answers, and proposes a tick if a timer is due. Call this before the replica's iteration. */
    @Override
    public int work(final long nowNs)
    {
        links.work(nowNs);
        skips.work(nowNs);
        watch.checkPause(nowNs, isMemberReady);
        int workCount = gate.work(nowNs) + rollout.work(nowNs);
        if (!withheld.isEmpty() && mailbox.health().mayAnswer())
        {
            workCount += withheld.send(service.machineAnswers());
        }
        workCount += outbox.read(onMessage) + queries.begin() + watch.work(nowNs, isClientFull);
        reportReadiness();
        if (outbox.awaitedTimeNs() <= replica.timeNs() && nowNs - tickedNs >= TICK_INTERVAL_NS && !isTickUndecided())
        {
            // On a follower this does nothing. The leader's own state machine has the same timer.
            tickedNs = nowNs;
            tickedSlot = replica.tick();
            tickedBallot = replica.leaderBallot();
        }
        return workCount;
    }

    /**
     * Returns how long the replica thread may sleep before this bridge has work, unless the applier wakes it. See
     * {@link Replica#restNs}.
     */
    @Override
    public long restNs()
    {
        if (queries.isWaiting() || outbox.hasMessages() || !withheld.isEmpty() && !mailbox.health().isDisputed())
        {
            return 0;
        }
        final long awaitedNs = outbox.awaitedTimeNs();
        final long timerNs = replica.role() != Role.LEADER || awaitedNs == ApplierOutbox.NEVER ?
            Replica.UNTIL_WOKEN : Math.max(awaitedNs, replica.timeNs()) - replica.timeNs();
        final long peersNs = Math.min(links.restNs(), Math.min(rollout.restNs(), skips.restNs()));
        return Math.min(Math.min(timerNs, peersNs), Math.min(gate.restNs(), watch.restNs()));
    }

    /**
     * Applies decided commands on this thread, if that takes only microseconds. Call this before acknowledgements are
     * sent, so that clients get them together with the answers.
     *
     * @return false if the applier thread must be woken.
     */
    public boolean applyShort()
    {
        final boolean isApplied = mailbox.applyShort(replica.decidedThrough());
        outbox.read(onMessage);
        return isApplied;
    }

    /** Whether the last tick is not decided yet. A single tick is enough for all timers that are due. */
    private boolean isTickUndecided()
    {
        return tickedSlot > replica.decidedThrough() && tickedBallot == replica.leaderBallot();
    }

    private ControlledMessageHandler.Action onMessage(
        final int type, final MutableDirectBuffer buffer, final int index, final int length)
    {
        if (type > ApplierOutbox.LONG)
        {
            final DirectBuffer answer = outbox.longAnswer();
            final boolean isTaken = onAnswer(type - ApplierOutbox.LONG, buffer, index, answer, 0, answer.capacity());
            if (isTaken)
            {
                outbox.removeLongAnswer();
            }
            return isTaken ? ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
        }
        if (type == ApplierOutbox.SAMPLE)
        {
            links.sendSample(buffer, index, length);
        }
        else if (type == ApplierOutbox.DIGESTS)
        {
            links.sendDigests(buffer, index, length);
        }
        else
        {
            final int from = index + ApplierOutbox.HEADER_LENGTH;
            return onAnswer(type, buffer, index, buffer, from, length - ApplierOutbox.HEADER_LENGTH) ?
                ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.ABORT;
        }
        return ControlledMessageHandler.Action.CONTINUE;
    }

    /** Sends an answer to its client. Returns false, leaving it in the outbox, if the client's queue is full. */
    private boolean onAnswer(
        final int type,
        final DirectBuffer header,
        final int index,
        final DirectBuffer answer,
        final int offset,
        final int length)
    {
        final long first = header.getLong(index);
        final long second = header.getLong(index + 8);
        final long third = header.getLong(index + 16);
        if (type == ApplierOutbox.RESULT)
        {
            return onCommandAnswer(first, second, third, answer, offset, length);
        }
        queries.onAnswer(first, second, third, answer, offset, length);
        return true;
    }

    private boolean onCommandAnswer(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer answer,
        final int offset,
        final int length)
    {
        if (!mailbox.health().mayAnswer())
        {
            withheld.add(sessionId, requestId, sequence, answer, offset, length);
            return true;
        }
        isClientFull = !withheld.isEmpty() ||
            !service.machineAnswers().onResult(sessionId, requestId, sequence, answer, offset, length);
        return !isClientFull;
    }
}

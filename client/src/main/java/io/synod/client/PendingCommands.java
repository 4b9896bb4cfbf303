// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.protocol.CommandList;
import io.synod.protocol.Rejection;
import io.synod.transport.client.AckRuns;
import io.synod.transport.client.RequestEncoder;

/**
 * Tracks a client's commands until their outcomes and the state machine's answers have been reported. Commands are sent
 * to the leader in order, and resent until they are acknowledged.
 * <p>
 * If a session expires, the members report which requests it has stored, and the others go to the next session. If
 * they cannot, the outcome of the sent requests stays unknown, and the unsent ones are refused, because they would pass
 * a gap. A producer has no unknown outcomes, because it learns which requests were stored when its next session opens.
 */
final class PendingCommands
{
    /** How long a subject waits for a leader that takes it. A new cluster needs a moment to hear all its members. */
    private static final long SUBJECTS_WAIT_NS = 5_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;

    private final Members members;
    private final MemberLinks links;
    private final int maxBytes;
    private final int maxCommandLength;
    private final RequestWindow window;
    private final RequestSender sender;
    private final AnswerWindow answers;
    /** Null unless the commands are a producer's. */
    private ProducerCore producer;
    private AckHandler handler;
    private long nowNs;
    private long resultThrough;
    /** The id of the last request whose condition has a sequence without a time; 0 if there was none. */
    private long lastWithBareSequence;
    /** Since when a request has been waiting for a leader that takes subjects. */
    private long unsupportedSinceNs = NEVER;

    /** The limits are as for {@link ClientCore}. */
    PendingCommands(
        final Members members,
        final MemberLinks links,
        final long retryIntervalNs,
        final int maxRequests,
        final int maxBytes,
        final int maxCommandLength)
    {
        this.members = members;
        this.links = links;
        this.maxBytes = maxBytes;
        this.maxCommandLength = maxCommandLength;
        window = new RequestWindow(maxRequests, maxBytes);
        sender = new RequestSender(window, members, links, retryIntervalNs);
        answers = new AnswerWindow(maxRequests, retryIntervalNs, sender);
    }

    void produceAs(final ProducerCore newProducer)
    {
        producer = newProducer;
        sender.keepNarrow();
        if (producer.hasLongAppends())
        {
            window.allowLongAppends();
        }
    }

    RequestSender sender()
    {
        return sender;
    }

    int size()
    {
        return window.size();
    }

    long firstRequestId()
    {
        return window.firstRequestId();
    }

    int bufferLength()
    {
        return window.buffer().capacity();
    }

    void trim()
    {
        window.trim();
    }

    /** The longest command in bytes: the minimum of the leader's limit, a frame's payload and the request buffer. */
    int maxCommandLength()
    {
        final int leaderLimit = members.maxCommandLength() == 0 ? maxCommandLength : members.maxCommandLength();
        return Math.min(leaderLimit, Math.min(links.maxCommandLength(), maxBytes - RequestWindow.HEAD_LENGTH));
    }

    void onTime(final long now, final AckHandler ackHandler)
    {
        nowNs = now;
        handler = ackHandler;
    }

    boolean awaitsAnswers()
    {
        return answers.isWaiting();
    }

    /** Tracks the state machine's answers from the next request on. */
    void wantAnswers()
    {
        sender.keepNarrow();
        answers.want(window.nextRequestId() - 1);
    }

    /** Adds a command to an open session. Returns its request id, or a code of {@link Appender}. */
    long add(final DirectBuffer buffer, final int offset, final int length, final boolean expectsAnswer)
    {
        if (length > maxCommandLength())
        {
            return Appender.TOO_LONG;
        }
        final long requestId = answers.hasCapacity(window.nextRequestId()) ? window.add(buffer, offset, length) : 0;
        if (requestId == 0)
        {
            return members.isJournalFull() ? Appender.JOURNAL_FULL : Appender.BACK_PRESSURED;
        }
        if (expectsAnswer)
        {
            answers.expect(requestId);
        }
        else
        {
            answers.markDone(requestId, nowNs);
        }
        sender.sendReady(maxCommandLength(), nowNs);
        return requestId;
    }

    /** As {@link #add}, for a {@link CommandList}. Returns the first request id. */
    long addAll(final DirectBuffer list, final int offset, final int length, final int count)
    {
        if (!window.canHold(length, count) || length > links.maxCommandLength() ||
            window.weight(length, count) > maxCommandLength())
        {
            return Appender.TOO_LONG;
        }
        final long firstId =
            answers.hasCapacity(window.nextRequestId() + count - 1) ? window.addAll(list, offset, length, count) : 0;
        if (firstId == 0)
        {
            return members.isJournalFull() ? Appender.JOURNAL_FULL : Appender.BACK_PRESSURED;
        }
        for (long requestId = firstId; requestId < firstId + count; requestId++)
        {
            answers.markDone(requestId, nowNs);
        }
        sender.sendReady(maxCommandLength(), nowNs);
        return firstId;
    }

    /** As {@link #addAll}, for one or more {@link io.synod.protocol.TaggedCommand}s. */
    long addTagged(final DirectBuffer list, final int length, final int count, final boolean expectsAnswer)
    {
        if (length > links.maxCommandLength() - RequestEncoder.MAX_EXTRA_HEAD_LENGTH)
        {
            return Appender.TOO_LONG;
        }
        final boolean isBare = TaggedCommands.hasBareSequence(list, length);
        if (isBare && (members.wasReplaced() || links.wasReplaced()))
        {
            return Appender.REPLACED;
        }
        lastWithBareSequence = isBare ? window.nextRequestId() : lastWithBareSequence;
        if (TaggedCommands.hasPosition(list, length))
        {
            sender.onPosition(window.nextRequestId());
        }
        window.tagNext(true);
        try
        {
            return count > 1 ? addAll(list, 0, length, count) :
                add(list, CommandList.HEAD_LENGTH, length - CommandList.HEAD_LENGTH, expectsAnswer);
        }
        finally
        {
            window.tagNext(false);
        }
    }

    int flush()
    {
        return window.isEmpty() ? 0 : sender.send(maxCommandLength(), nowNs);
    }

    /** Makes sending restart at the oldest request. Called when there is a new leader. */
    void rewind()
    {
        sender.rewind(window.firstRequestId(), nowNs);
    }

    /** Repeats the requests that have timed out, and asks the leader for missing answers. */
    int retry()
    {
        sender.retry(nowNs);
        return answers.ask(links.outbox(members.leader()), members.changes(), window.firstRequestId() - 1, nowNs);
    }

    boolean startsWithAtomic()
    {
        return !window.isEmpty() && window.atomicSize(window.firstRequestId()) > 1;
    }

    /** The code with which this leader would reject the oldest request, or 0. An earlier leader may have allowed it. */
    long refusalOfFirst()
    {
        if (!window.isEmpty() && window.weight(window.firstRequestId()) > maxCommandLength())
        {
            return Appender.TOO_LONG;
        }
        if (sender.takesTagged())
        {
            unsupportedSinceNs = NEVER;
        }
        else if (!window.isEmpty() && window.isTagged(window.firstRequestId()))
        {
            unsupportedSinceNs = unsupportedSinceNs == NEVER ? nowNs : unsupportedSinceNs;
            return nowNs - unsupportedSinceNs >= SUBJECTS_WAIT_NS ? Appender.UNSUPPORTED : 0;
        }
        return 0;
    }

    /** Called after the old cluster's session has ended. No waiting condition may be judged by the new log. */
    void onClusterReplaced()
    {
        if (lastWithBareSequence >= window.firstRequestId())
        {
            refuseAll(Appender.REPLACED);
        }
    }

    void refuseAll(final long reason)
    {
        refuse(window.size(), reason);
    }

    private void refuse(final int count, final long reason)
    {
        for (int i = 0; i < count; i++)
        {
            final long requestId = window.firstRequestId();
            window.removeFirst();
            sender.skipRemoved();
            answers.markDone(requestId, nowNs);
            handler.onRefused(requestId, reason);
        }
    }

    /** Completes the requests that were stored in the producer's previous session, but never acknowledged. */
    void acknowledgeStored(final long firstNumber)
    {
        long number = firstNumber;
        while (!window.isEmpty() && number <= producer.lastNumber())
        {
            final int size = window.atomicSize(window.firstRequestId());
            if (number + size - 1 > producer.lastNumber())
            {
                // Another instance of the producer, with the same epoch, has appended a part of this atomic append.
                refuseAll(ProducerCore.OUT_OF_ORDER);
                return;
            }
            for (int i = 0; i < size; i++)
            {
                finish(producer.sequenceOf(number + i), Acknowledged.WRITTEN);
            }
            number += size;
        }
    }

    void onAcks(final AckRuns runs)
    {
        final Acknowledged durability = Acknowledged.ofCode(runs.durability());
        for (int i = 0; i < runs.size(); i++)
        {
            final long first = sender.requestId(runs.firstRequestId(i));
            for (int k = 0; k < runs.requests(i); k++)
            {
                // Skip duplicates, and requests that follow one whose acknowledgement was lost.
                final long indexInAtomic = first + k - window.firstRequestId();
                if (indexInAtomic >= 0 &&
                    !window.isEmpty() && indexInAtomic < window.atomicSize(window.firstRequestId()))
                {
                    acknowledgeFirst(runs.firstSequence(i) + k - indexInAtomic, durability);
                }
            }
        }
    }

    /** Completes the oldest request or atomic append, which is one entry and so needs one acknowledgement. */
    private void acknowledgeFirst(final long firstSequence, final Acknowledged durability)
    {
        for (int i = 0, size = window.atomicSize(window.firstRequestId()); i < size; i++)
        {
            if (producer != null)
            {
                producer.onAcknowledged(firstSequence + i);
            }
            // The rejection of an atomic append is that of its first request.
            finish(Rejection.isRejection(firstSequence) ? firstSequence : firstSequence + i, durability);
        }
    }

    /** Removes the oldest request, and reports its sequence or its {@link Rejection}. */
    private void finish(final long outcome, final Acknowledged durability)
    {
        final long requestId = window.firstRequestId();
        final int length = window.length(requestId);
        window.removeFirst();
        sender.onAcknowledged(length, nowNs);
        if (Rejection.isRejection(outcome))
        {
            reject(requestId, outcome);
            return;
        }
        handler.onAck(requestId, outcome, durability);
    }

    private void reject(final long requestId, final long rejection)
    {
        final long code = ClientCore.codeOf(rejection);
        if (Rejection.substitute(rejection) != 0)
        {
            handler.onReplaced(requestId, Rejection.substitute(rejection), code);
            return;
        }
        answers.markDone(requestId, nowNs);
        if (code == Appender.CONFLICT)
        {
            handler.onConflict(requestId, Rejection.sequence(rejection));
        }
        else
        {
            handler.onRefused(requestId, code);
        }
    }

    void onResult(
        final long requestId, final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final long id = sender.requestId(requestId);
        // A new leader may resend results that an earlier leader already sent.
        final boolean isNew = answers.isWanted() ? answers.lacks(id) : id > resultThrough;
        if (isNew && id < window.nextRequestId())
        {
            resultThrough = Math.max(resultThrough, id);
            answers.markDone(id, length, nowNs);
            handler.onResult(id, sequence, buffer, offset, length);
        }
    }

    void onSkipped(final long requestId)
    {
        final long id = sender.requestId(requestId);
        // A rejected request has such an answer too, which may arrive first. A real one is asked for again.
        final boolean mayBeRejected = id >= window.firstRequestId();
        if (id < window.nextRequestId() && !mayBeRejected && answers.markDone(id, nowNs))
        {
            handler.onSkipped(id);
        }
    }

    /** Rejects the oldest request or atomic append, which this session has not sent. */
    void refuseFirst(final long reason)
    {
        refuse(window.atomicSize(window.firstRequestId()), reason);
        if (producer != null)
        {
            // The numbers of the producer's later commands now leave a gap.
            refuseAll(ProducerCore.OUT_OF_ORDER);
        }
    }

    void onAnswerPart()
    {
        answers.onPart(nowNs);
    }

    /** Called when the acknowledged requests will get no more answers. */
    void onAnswersLost()
    {
        answers.reportLost(window.firstRequestId() - 1, handler, nowNs);
    }

    /** As {@link #onAnswersLost()}, but only through the request with this number within the session. */
    void onAnswersLost(final long throughRequest)
    {
        answers.reportLost(Math.min(sender.requestId(throughRequest), window.firstRequestId() - 1), handler, nowNs);
    }

    /** Whether a request was sent, and has no outcome, which only its session can tell. */
    boolean isInDoubt()
    {
        return producer == null && !window.isEmpty() && sender.wasSent(window.firstRequestId());
    }

    /** The number within the session of the last request that has its outcome; 0 if there is none. */
    long acknowledgedNumber()
    {
        return sender.numberOf(window.firstRequestId()) - 1;
    }

    /** Reports the missing answers as lost and, except for a producer, the outcomes of sent requests as unknown. */
    void onSessionEnded()
    {
        // Members discard a session's answers when it ends.
        onAnswersLost();
        final boolean leavesGap = isInDoubt();
        while (isInDoubt())
        {
            final long requestId = window.firstRequestId();
            window.removeFirst();
            answers.markDone(requestId, nowNs);
            handler.onUnknown(requestId);
        }
        if (leavesGap)
        {
            refuseAll(Appender.AFTER_GAP);
        }
    }
}

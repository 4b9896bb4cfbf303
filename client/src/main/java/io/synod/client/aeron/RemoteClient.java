// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.AckHandler;
import io.synod.AnswerHandler;
import io.synod.Appender;
import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.client.ClientCore;
import io.synod.client.ClientTimes;
import io.synod.client.Members;
import io.synod.client.ProducerCore;
import io.synod.client.TaggedCommands;
import io.synod.handle.CloseWait;
import io.synod.handle.Closing;
import io.synod.handle.ExclusiveHandle;
import io.synod.handle.Handle;
import io.synod.protocol.CommandList;
import io.synod.protocol.TaggedCommand;
import io.synod.support.AppendPart;
import io.synod.transport.aeron.MemberAddresses;

import static io.synod.client.ClientCore.NO_QUERIES;

/**
 * A connection to the members over Aeron, for commands, queries and administration. The thread that polls it does all
 * its work; the {@link BackgroundPoller} takes over if the application polls rarely. Any thread may close it.
 */
public final class RemoteClient extends ExclusiveHandle implements Appender
{
    /** The limit on the bytes of unacknowledged commands, and so also on the length of one. */
    public static final int MAX_BYTES = 16 << 20;

    private static final int MAX_REQUESTS = 1 << 13;

    @FunctionalInterface
    private interface Request
    {
        /** The argument is a query's least sequence, or the number of tagged commands. */
        long add(ClientCore core, long argument, DirectBuffer buffer, int offset, int length);
    }

    @FunctionalInterface
    private interface Reading
    {
        long at(RemoteClient client, long argument);
    }

    private static final Request COMMAND =
        (core, unused, buffer, offset, length) -> core.offer(buffer, offset, length);
    private static final Request COMMAND_WITH_ANSWER =
        (core, leastSequence, buffer, offset, length) -> core.submit(buffer, offset, length);
    private static final Request QUERY =
        (core, leastSequence, buffer, offset, length) -> core.queries().ask(leastSequence, buffer, offset, length);
    private static final Request TAGGED =
        (core, count, list, offset, length) -> core.offerTagged(list, length, (int)count, false);
    private static final Request TAGGED_WITH_ANSWER =
        (core, count, list, offset, length) -> core.offerTagged(list, length, (int)count, true);

    private final ClientConnection connection;
    private final ClientCore core;
    private final ClientTimes times;
    private final SessionCloser closer;
    private final Consumer<Handle> onClose;
    /** The fault that has stopped the node of this appender; null while the node runs. */
    private final Supplier<Throwable> fault;
    private final DeferredCalls deferred = new DeferredCalls();
    private Request offered = COMMAND;
    private Request offeredTagged = TAGGED;
    /** Where the offering thread adds the subject and the condition to a command. */
    private final ExpandableArrayBuffer tagged = new ExpandableArrayBuffer(0);
    private boolean isAppender;
    private boolean areCommandsWaiting;
    private boolean isLookup;
    private boolean isSilenceChecked;
    /** Whether {@link #close} waits for commands. The owners of other connections track their commands themselves. */
    private volatile boolean isFlushed;
    /** Null until closing has begun. */
    private volatile CloseWait closeWait;

    private RemoteClient(
        final ClientConnection connection,
        final ClientTimes times,
        final int nearest,
        final int maxCommandLength,
        final Consumer<Handle> onClose,
        final Supplier<Throwable> fault)
    {
        this.fault = fault;
        this.connection = connection;
        this.times = times;
        this.onClose = onClose;
        core = new ClientCore(
            connection.links(), times, nearest, MAX_REQUESTS, MAX_BYTES, maxCommandLength, connection.seed());
        closer = new SessionCloser(connection, core, times);
        connection.receiveWith(core, null);
    }

    /**
     * Opens a connection without a session.
     *
     * @param nearest          the preferred member when any will do; {@link Members#NOBODY} for no preference.
     * @param maxCommandLength the limit in bytes until the leader reports its own.
     * @param onClose          called when the connection is closed.
     * @param fault            the fault that has stopped the node of this appender; null while it runs.
     */
    public static RemoteClient over(
        final ClientConnection connection,
        final ClientTimes times,
        final int nearest,
        final int maxCommandLength,
        final Consumer<Handle> onClose,
        final Supplier<Throwable> fault)
    {
        try
        {
            return new RemoteClient(connection, times, nearest, maxCommandLength, onClose, fault);
        }
        catch (final Throwable ex)
        {
            // Do not leak the connection if the constructor runs out of memory.
            connection.close();
            throw ex;
        }
    }

    /** Opens a session for commands as soon as there is a leader. */
    public RemoteClient asAppender()
    {
        core.wantSession();
        isAppender = true;
        isFlushed = true;
        return withBackgroundPolling();
    }

    /** As {@link #asAppender}, but {@link #offer} behaves like {@link #submit}. */
    public RemoteClient asSubmitter()
    {
        core.wantAnswers();
        isAppender = true;
        isFlushed = true;
        offered = COMMAND_WITH_ANSWER;
        offeredTagged = TAGGED_WITH_ANSWER;
        return withBackgroundPolling();
    }

    /** Opens a producer's sessions as soon as there is a leader. Append only with {@link #offerAll}. */
    public RemoteClient asProducer(final ProducerCore producer)
    {
        core.produceAs(producer);
        isAppender = true;
        return this;
    }

    /** Declares that a poll directly follows each series of offers, so that the commands can be sent as a batch. */
    public RemoteClient polledAfterOffers()
    {
        connection.links().pollAfterOffers();
        return this;
    }

    /** Keeps the connection and its session alive, however rarely the application polls. */
    public RemoteClient withBackgroundPolling()
    {
        connection.pollInBackgroundWith(use, this::pollInBackground);
        return this;
    }

    private int pollInBackground()
    {
        TransportStoppedException.throwIfFaulted(fault.get());
        // After prepareClose, further work would replace the closed session with a new one.
        return closer.isPrepared() || deferred.isOutOfSpace() ? 0 : step();
    }

    /** Reads state that the background poller may be changing. */
    private long read(final Reading read, final long argument)
    {
        final boolean isVisit = !use.isMine() && use.tryVisit();
        try
        {
            return read.at(this, argument);
        }
        finally
        {
            if (isVisit)
            {
                use.endVisit();
            }
        }
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        return add(offered, buffer, offset, length, 0);
    }

    @Override
    public long offer(final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        Objects.requireNonNull(subject, "subject must not be null");
        return tagAndOffer(TaggedCommand.ALWAYS, 0, subject, buffer, offset, length);
    }

    @Override
    public long offerUnlessSubjectAfter(
        final long sequence, final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        Objects.requireNonNull(subject, "subject must not be null");
        return tagAndOffer(TaggedCommand.UNLESS_SUBJECT_AFTER, sequence, subject, buffer, offset, length);
    }

    @Override
    public long offerUnlessAnyAfter(
        final long sequence, final CharSequence subject, final DirectBuffer buffer, final int offset, final int length)
    {
        return tagAndOffer(TaggedCommand.UNLESS_ANY_AFTER, sequence, subject, buffer, offset, length);
    }

    private long tagAndOffer(
        final int condition,
        final long sequence,
        final CharSequence subject,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (length > maxCommandLength())
        {
            return TOO_LONG;
        }
        tagged.putBytes(CommandList.HEAD_LENGTH, buffer, offset, length);
        AppendPart.checkSequence(sequence);
        final int listLength = TaggedCommands.tag(tagged, length, subject, condition, sequence);
        return add(offeredTagged, tagged, 0, listLength, 1);
    }

    /** Offers a list from {@link TaggedCommands}. */
    public long offerTagged(final DirectBuffer list, final int count)
    {
        return add(TAGGED, list, 0, list.capacity(), count);
    }

    /** As {@link #offer}, but the handler also receives the state machine's answer, once. */
    public long submit(final DirectBuffer buffer, final int offset, final int length)
    {
        return add(COMMAND_WITH_ANSWER, buffer, offset, length, 0);
    }

    /**
     * Appends commands atomically. For a producer, this calls {@link ClientCore#produce}. Otherwise it calls {@link
     * ClientCore#offerAll}, and ignores {@code firstNumber}. A handler must not call this.
     */
    public long offerAll(final long firstNumber, final DirectBuffer commands, final int count)
    {
        if (!use.tryUse())
        {
            return use.isClosed() ? CLOSED : BACK_PRESSURED;
        }
        try
        {
            checkSilence();
            return core.producer() == null ? core.offerAll(commands, 0, commands.capacity(), count) :
                core.produce(firstNumber, commands, 0, commands.capacity(), count);
        }
        finally
        {
            endUse();
        }
    }

    /** As {@link io.synod.Querier#ask}. */
    public long ask(final DirectBuffer query, final int offset, final int length, final Consistency consistency)
    {
        return length > Math.min(connection.links().maxCommandLength(), ReplicatedStateMachine.Query.MAX_LENGTH) ?
            TOO_LONG : add(QUERY, query, offset, length, consistency.leastSequence());
    }

    private long add(
        final Request request,
        final DirectBuffer buffer,
        final int offset,
        final int length, final long argument)
    {
        if (use.isMine())
        {
            // Called from within a handler.
            return use.isClosing() ? CLOSED :
                deferred.failureCount() > 0 ? BACK_PRESSURED : request.add(core, argument, buffer, offset, length);
        }
        if (!use.tryUse())
        {
            return use.isClosed() ? CLOSED : BACK_PRESSURED;
        }
        try
        {
            checkSilence();
            return deferred.isFull() ? BACK_PRESSURED : request.add(core, argument, buffer, offset, length);
        }
        finally
        {
            endUse();
        }
    }

    /** Reads the clock only for the first offer after a poll. */
    private void checkSilence()
    {
        if (!isSilenceChecked)
        {
            isSilenceChecked = true;
            core.checkSilence(System.currentTimeMillis());
        }
    }

    @Override
    public int poll(final AckHandler handler)
    {
        return poll(handler, NO_QUERIES);
    }

    public int poll(final AckHandler handler, final AnswerHandler answerHandler)
    {
        if (!use.tryUse())
        {
            return 0;
        }
        try
        {
            TransportStoppedException.throwIfFaulted(fault.get());
            final int replayed = deferred.replay(handler, answerHandler);
            connection.refuseIfFailed();
            deferred.passOnTo(handler, answerHandler);
            return replayed + step() + deferred.replay(handler, answerHandler);
        }
        finally
        {
            deferred.passOnTo(null, null);
            endUse();
        }
    }

    private int step()
    {
        final int sent = core.flush() + connection.work();
        final long nowNs = System.nanoTime();
        if (deferred.isPolled())
        {
            connection.markPolledUntil(nowNs);
        }
        core.onTime(nowNs, deferred.acks, deferred.answers);
        isSilenceChecked = false;
        final int received = connection.pollReplies();
        if (received > 0)
        {
            core.onHeard(System.currentTimeMillis());
        }
        final int workCount = sent + received + core.work();
        if (connection.waits().isDue(nowNs))
        {
            watchWait(nowNs);
        }
        return workCount;
    }

    private void watchWait(final long nowNs)
    {
        if (core.waitsForStuckMachine())
        {
            connection.waits().update(nowNs, "a request", WaitWatch.MACHINE_STUCK, core.members());
        }
        else if (isAppender || areCommandsWaiting)
        {
            connection.waits().update(nowNs, isAppender ? "an appender" : "append", core.obstacle(), core.members());
        }
        else if (isLookup)
        {
            connection.waits().update(nowNs, "subscribe", core.members().obstacle(), core.members());
        }
        else
        {
            final long obstacle = core.queries().waiting() > 0 ? core.queries().obstacle() : 0;
            connection.waits().update(nowNs, "a query", obstacle, core.members());
        }
    }

    /** Records whether the polling thread has commands waiting to be appended, so that a long wait is logged. */
    public void onCommandsWaiting(final boolean areWaiting)
    {
        areCommandsWaiting = areWaiting;
    }

    /** Marks this as a connection that looks up where a subscription starts, so that a long wait is logged. */
    public RemoteClient asLookup()
    {
        isLookup = true;
        return this;
    }

    public ClientTimes times()
    {
        return times;
    }

    /** Why requests are waiting. Any thread may call this. */
    public WaitCause waitCause()
    {
        return connection.waits().cause();
    }

    /** Only the polling thread may use the core, and only between polls. */
    public ClientCore core()
    {
        return core;
    }

    /** The members that this is connected to. Any thread may call this. */
    public MemberAddresses addresses()
    {
        return connection.addresses();
    }

    @Override
    public boolean isConnected()
    {
        return !use.isClosed() && core.isConnected();
    }

    @Override
    public long obstacle()
    {
        return use.isClosed() ? CLOSED : read((self, unused) -> self.core.obstacle(), 0);
    }

    /** As {@link io.synod.Querier#obstacle}. */
    public long queryObstacle()
    {
        return use.isClosed() ? CLOSED : read((self, unused) -> self.core.queries().obstacle(), 0);
    }

    public int waitingQueries()
    {
        return (int)read((self, unused) -> self.core.queries().waiting() + self.deferred.answerCount(), 0);
    }

    @Override
    public int inFlight()
    {
        return (int)read((self, unused) -> self.core.inFlight() + self.deferred.outcomeCount(), 0);
    }

    @Override
    public int maxCommandLength()
    {
        return core.maxCommandLength();
    }

    @Override
    public int leaderMemberId()
    {
        return core.members().leader();
    }

    @Override
    public void beginFlush()
    {
        closeWait = new CloseWait(System.nanoTime());
    }

    @Override
    public void abandonCommands()
    {
        isFlushed = false;
    }

    @Override
    public void abort()
    {
        abandonCommands();
        close();
    }

    @Override
    public void prepareClose()
    {
        if (!use.tryUse())
        {
            return;
        }
        try
        {
            if (!isFlushed || core.inFlight() == 0)
            {
                closer.prepare();
                connection.workWhileClosing();
            }
        }
        catch (final AgentTerminationException ex)
        {
            // The media driver has already dropped this client.
        }
        finally
        {
            endUse();
        }
    }

    /**
     * Ends the session without waiting. Call this instead of {@link #poll} until it returns true. After that, {@link
     * #close} does not wait either.
     */
    public boolean tryEndSession()
    {
        if (!use.tryUse())
        {
            return true;
        }
        try
        {
            return closer.tryEnd();
        }
        finally
        {
            endUse();
        }
    }

    @Override
    protected void releaseResources()
    {
        Closing.closeAll(this::flush,
            () -> connection.disconnect(core.members(), closer::close), connection, () -> onClose.accept(this));
    }

    /** Waits for the unacknowledged commands. Throws if any are left, or have failed since the last poll. */
    private void flush()
    {
        if (!isFlushed)
        {
            return;
        }
        final CloseWait wait = closeWait == null ? new CloseWait(System.nanoTime()) : closeWait;
        final IdleStrategy idle = new BackoffIdleStrategy();
        RuntimeException failure = null;
        try
        {
            boolean isWaiting = core.inFlight() > 0;
            while (isWaiting)
            {
                connection.refuseIfFailed();
                idle.idle(pollInBackground());
                isWaiting = isFlushed && wait.continues(core.inFlight(), System.nanoTime());
            }
        }
        catch (final RuntimeException ex)
        {
            failure = ex;
        }
        if (isFlushed)
        {
            final String cause = failure == null ? waitCause().text() : failure.getMessage();
            CloseWait.report(core.inFlight(), cause, deferred.failureCount(), failure);
        }
    }
}

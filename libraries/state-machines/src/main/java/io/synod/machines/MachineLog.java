// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

import io.synod.Append;
import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.ForwardingLog;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Querier;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.machines.refusal.NoMachine;
import io.synod.spi.CommandTracker;
import io.synod.spi.PositionChecks;

/**
 * A client's view of the log for one of several {@link StateMachines}. It prefixes each command and query with the
 * state machine's name, and strips the prefix from commands that subscriptions read. Code written for a log with a
 * single state machine works with it unchanged.
 */
public final class MachineLog extends ForwardingLog
{
    private final OrderedLog log;
    private final MachineName name;

    private MachineLog(final OrderedLog log, final MachineName name)
    {
        super(log);
        this.log = log;
        this.name = name;
    }

    /**
     * Creates a view of a log for one state machine.
     *
     * @param log  a node or a client. It can have many views, and closing a view does not close it.
     * @param name the name passed to {@link StateMachines#add} on the members.
     */
    public static MachineLog of(final OrderedLog log, final String name)
    {
        return new MachineLog(log, MachineName.of(name));
    }

    @Override
    public Appender newAppender()
    {
        return new MachineAppender(log.newAppender(), name);
    }

    /** If the members have no state machine with this name, each command's result is an error message. */
    @Override
    public Appender newSubmitter()
    {
        return new MachineAppender(log.newSubmitter(), name);
    }

    /** If the responding member has no state machine with this name, each result is an error message. */
    @Override
    public Querier newQuerier()
    {
        return new MachineQuerier(log.newQuerier(), name);
    }

    /** Filters like {@link #subscribe(Start, CommandHandler)}. All state machines share the subscription names. */
    @Override
    public Subscription subscribe(
        final String subscriptionName, final long fromSequence, final CommandHandler handler)
    {
        return log.subscribe(subscriptionName, fromSequence, onlyOwn(handler));
    }

    /**
     * Reads the commands for this state machine. Other commands are skipped, so the sequences have gaps. The count that
     * {@link Subscription#poll} returns includes skipped commands.
     */
    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        // Checks a position against this view, so that it rejects the positions of other views.
        return start.position().isPresent() ?
            PositionChecks.subscribe(this, start.position().get(), handler) : log.subscribe(start, onlyOwn(handler));
    }

    /** Filters like {@link #subscribe(Start, CommandHandler)}. */
    @Override
    public Subscription subscribe(final String subscriptionName, final Start start, final CommandHandler handler)
    {
        return log.subscribe(subscriptionName, start, onlyOwn(handler));
    }

    private CommandHandler onlyOwn(final CommandHandler handler)
    {
        return (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            if (length >= MachineName.PREFIX_LENGTH && MachineName.keyAt(buffer, offset) == name.key)
            {
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset + MachineName.PREFIX_LENGTH,
                    length - MachineName.PREFIX_LENGTH);
            }
        };
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        return log.append(name.address(command));
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands) throws InterruptedException
    {
        return log.appendAll(commands.stream().map(name::address).toList());
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        return log.appendAllAsync(commands.stream().map(name::address).toList());
    }

    /** All state machines share one set of subjects. */
    @Override
    public CompletableFuture<Long> publish(final Append append) throws InterruptedException
    {
        return log.publish(append.mapCommands(name::address));
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        return log.publishAsync(append.mapCommands(name::address));
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        return new MachineLog(log.filter(patterns), name);
    }

    /** All state machines share one set of producer names. */
    @Override
    public CompletableFuture<LogProducer> openProducer(final String producerName, final ProducerOptions options)
    {
        final CompletableFuture<LogProducer> opened = log.openProducer(producerName, options);
        final CompletableFuture<LogProducer> addressed = opened.thenApply(inner -> new MachineProducer(inner, name));
        final CompletableFuture<?> unused = addressed.whenComplete((producer, failure) ->
        {
            if (failure != null && !opened.cancel(false) && !opened.isCompletedExceptionally())
            {
                opened.join().close();
            }
        });
        return addressed;
    }

    /** Also fails with {@link IllegalStateException} if the members have no state machine with this name. */
    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        return CommandTracker.map(log.submit(name.address(command)), MachineLog::checked);
    }

    @Override
    public <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return log.submit(name.address(command), checked(next));
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        return log.appendAsync(name.address(command));
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        return CommandTracker.map(log.submitAsync(name.address(command)), MachineLog::checked);
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        return log.queryAsync(name.address(query), consistency).thenApply(MachineLog::checked);
    }

    /** Succeeds even if the members have no state machine with this name. */
    @Override
    public CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        return log.submitWithoutAnswer(name.address(command));
    }

    /**
     * Also fails with {@link IllegalStateException} if the responding member has no state machine with this name. The
     * maximum query length is reduced by {@link MachineName#PREFIX_LENGTH} bytes.
     */
    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        return log.query(name.address(query), consistency).thenApply(MachineLog::checked);
    }

    @Override
    public <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return log.query(name.address(query), consistency, checked(next));
    }

    private static <T> BiFunction<byte[], Throwable, CompletionStage<T>> checked(
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
    {
        return (answer, reason) ->
        {
            final String refusal = reason == null ? NoMachine.textOf(answer) : null;
            return refusal == null ? next.apply(answer, reason) :
                next.apply(null, new SynodException(Reason.NO_STATE_MACHINE, refusal));
        };
    }

    private static byte[] checked(final byte[] answer)
    {
        final String refusal = NoMachine.textOf(answer);
        if (refusal != null)
        {
            throw new SynodException(Reason.NO_STATE_MACHINE, refusal);
        }
        return answer;
    }

    /** Does nothing. Close the underlying log instead. */
    @Override
    public void close()
    {
        // Other views may use the log.
    }
}

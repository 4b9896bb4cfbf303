// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;

/**
 * A replicated log that puts the commands of all clients into one total order. It is implemented by the embedded
 * {@code SynodNode} and the remote {@code SynodClient}, both in {@code io.synod.node}.
 * <p>
 * Most applications need only these methods:
 * <ul>
 * <li>{@link #append(Object, Codec)} adds a command to the log.</li>
 * <li>{@link #submit(byte[])} adds a command and returns the state machine's result.</li>
 * <li>{@link #query(byte[], Consistency)} reads from the state machine.</li>
 * <li>{@link #listen(Start, Codec, Consumer)} calls a handler for each command of the log.</li>
 * <li>{@link #listen(String, Start, Codec, Consumer)} also keeps the position, and resumes there after a restart.</li>
 * </ul>
 * To wrap a log, extend {@link ForwardingLog}.
 * <p>
 * <b>Arrays.</b> Every method has finished with its arrays when it returns, so the caller may reuse them. A future's
 * result is an array that nothing else refers to.
 * <p>
 * <b>Threads.</b> Any thread may call these methods. An appender, querier or subscription must be used by one thread,
 * but any thread may close it.
 */
public interface OrderedLog extends AutoCloseable
{
    /** The maximum number of commands in one {@link #appendAll}: 8,000. */
    int MAX_ATOMIC_COMMANDS = 8000;

    /** The overhead in bytes that each command adds toward the size limit of {@link #appendAll}: 32. */
    int ATOMIC_COMMAND_OVERHEAD = 32;

    /**
     * Opens an appender, which is the lowest-latency way to append.
     *
     * @return an appender that is not connected yet; {@link Appender#poll} connects it.
     */
    Appender newAppender();

    /**
     * Opens an appender that also receives the state machine's result for each command, in {@link AckHandler#onResult}.
     * Each result arrives once, even across failovers. All members must run the same state machine.
     *
     * @return an appender that is not connected yet; {@link Appender#poll} connects it.
     */
    Appender newSubmitter();

    /**
     * Like {@link #subscribe(String, Start, CommandHandler)}, but skips the commands before a sequence even if the
     * name has a saved position. Use it to resume after a {@link LogTruncatedException}, with {@link
     * #endSequence}, or with {@link LogTruncatedException#firstSequence}, which may be truncated too by then.
     *
     * @param name         1 to 64 printable ASCII characters, without spaces.
     * @param fromSequence the lowest sequence to start at, at least 1. The subscription waits if the log is shorter.
     * @param handler      receives the commands.
     * @return a subscription that delivers commands when it is polled.
     */
    Subscription subscribe(String name, long fromSequence, CommandHandler handler);

    /**
     * Reads the log from a start position on the caller's thread, without gaps or duplicates. To decode the commands,
     * pass {@link Codec#handler(Consumer)}. If the next command has been truncated, {@link Subscription#poll} throws a
     * {@link LogTruncatedException} with the first available sequence.
     * <p>
     * For {@link Start#now} and {@link Start#time}, this method blocks while it looks up the position, for at most 30
     * seconds. {@link Start#now} requires a leader.
     *
     * @param start   where to start.
     * @param handler receives the commands.
     * @return a subscription that delivers commands when it is polled.
     * @throws SynodException if the lookup times out, or this thread is interrupted.
     */
    Subscription subscribe(Start start, CommandHandler handler);

    /** Returns the log's id, for a {@link LogPosition}: 0 for the main log, and otherwise {@link LogInfo#id}. */
    int logId();

    /** Returns the name of a named log, or {@code @default} for the main log. */
    String logName();

    /**
     * Asks the leader for the end of the log, without blocking. It needs the right {@code read}. Timeouts and
     * callbacks are as for {@link #append}, except that the caller can cancel the request by completing the future.
     *
     * @return the sequence of the next command. Every command acknowledged before the call has a lower sequence.
     */
    CompletableFuture<Long> endSequence();

    /**
     * Reads the log from where the named subscription last stopped, on any member or client. The cluster stores the
     * position, and members retain up to {@code retention.subscriptionBytes} of log after that position.
     * <p>
     * The position is saved about once a second, on close, and by {@link Subscription#savePosition}. After a crash,
     * commands after the saved position are delivered again. Use each name for one subscription at a time. If two share
     * a name, both receive all commands, and the next subscription resumes from the higher position. In a cluster with
     * credentials, a name belongs to the client that first used it. For any other client without the right
     * {@code administer}, {@link Subscription#poll} throws {@link IllegalStateException}.
     * <p>
     * A new name starts at {@code start}. A name with a saved position resumes there, and a poll fails if retention has
     * deleted that command. Only with {@link Start#oldest} or {@link Start#time}, a name that has read nothing and
     * stands at command 1 continues at the oldest retained command.
     * <p>
     * {@link Start#beginning} and {@link Start#oldest} are saved in the background, and on close if a leader responds
     * within a second. For any other start, this method blocks while it looks up the name at the leader and saves its
     * first position, for at most 30 seconds. The name keeps that start even if the reader is closed before its first
     * command. This includes a future sequence or time. Until a future time has come, the subscription is not
     * {@linkplain Subscription#isServed served}.
     *
     * @param name    1 to 64 printable ASCII characters, without spaces.
     * @param start   where to start if the name is new.
     * @param handler receives the commands.
     * @return a subscription that delivers commands when it is polled. Its first polls look up the position, which
     *         requires a leader.
     * @throws SynodException if the lookup times out, or this thread is interrupted.
     * @throws IllegalArgumentException if the start is a {@linkplain Start#position(LogPosition) stored position}.
     */
    Subscription subscribe(String name, Start start, CommandHandler handler);

    /**
     * Calls a handler for each command, on a dedicated thread. This is the recommended way to read the log:
     * <pre>{@code
     * Listener listener = log.listen(Start.beginning(), Codec.utf8(), message -> System.out.println(message.value()));
     * }</pre>
     * If the handler throws or a command cannot be decoded, the listener stops; see {@link Listener}.
     *
     * @param start     where to start. It is looked up as by {@link #subscribe(Start, CommandHandler)}.
     * @param codec     decodes the commands.
     * @param onMessage receives the commands, in order and one at a time.
     * @param <T>       the type of the values.
     * @return a running listener. Closing the log closes it too.
     */
    default <T> Listener listen(final Start start, final Codec<T> codec, final Consumer<Message<T>> onMessage)
    {
        return listen(start, codec.handler(onMessage));
    }

    /**
     * Like {@link #listen(Start, Codec, Consumer)}, but the cluster stores the position under a name, so that the
     * listener resumes there after a restart. {@link #subscribe(String, Start, CommandHandler)} has the guarantees.
     *
     * @param name  1 to 64 printable ASCII characters, without spaces.
     * @param start where to start if the name is new.
     * @param <T>   the type of the values.
     */
    default <T> Listener listen(
        final String name, final Start start, final Codec<T> codec, final Consumer<Message<T>> onMessage)
    {
        return listen(name, start, codec.handler(onMessage));
    }

    /**
     * Like {@link #listen(Start, Codec, Consumer)}, but applies an error policy to the commands that fail.
     *
     * @param policy what to do if the handler throws, or a command cannot be decoded.
     * @param <T>    the type of the values.
     */
    default <T> Listener listen(
        final Start start, final Codec<T> codec, final ErrorPolicy policy, final Consumer<Message<T>> onMessage)
    {
        return new ListenerThread(this, null, start, policy, codec.handler(onMessage));
    }

    /**
     * Like {@link #listen(String, Start, Codec, Consumer)}, but applies an error policy to the commands that fail.
     *
     * @param policy what to do if the handler throws, or a command cannot be decoded.
     * @param <T>    the type of the values.
     */
    default <T> Listener listen(
        final String name, final Start start, final Codec<T> codec, final ErrorPolicy policy,
        final Consumer<Message<T>> onMessage)
    {
        return new ListenerThread(
            this, Objects.requireNonNull(name, "name"), start, policy, codec.handler(onMessage));
    }

    /** Like {@link #listen(Start, Codec, Consumer)}, but passes raw buffers and allocates nothing per command. */
    default Listener listen(final Start start, final CommandHandler handler)
    {
        return new ListenerThread(this, null, start, ErrorPolicy.stop(), handler);
    }

    /** Like {@link #listen(String, Start, Codec, Consumer)}, but with raw buffers and no allocation per command. */
    default Listener listen(final String name, final Start start, final CommandHandler handler)
    {
        return new ListenerThread(this, Objects.requireNonNull(name, "name"), start, ErrorPolicy.stop(), handler);
    }

    /**
     * Returns the log as a reactive stream with back pressure. Each subscriber reads independently, from a start that
     * is looked up just before its {@code onSubscribe}. A dedicated daemon thread makes all calls to the subscriber,
     * and reads only as many commands as were requested.
     * <p>
     * The stream completes when the log is closed. It fails, for example, with {@link DecodingException} or {@link
     * LogTruncatedException}, and never skips a command. The cluster saves no position for the stream, because Synod
     * cannot know when an asynchronous subscriber has finished with a command. To resume, store {@link
     * Message#position} yourself, and pass it to {@link Start#position(LogPosition)}.
     *
     * @param start where each subscriber starts.
     * @param codec decodes the commands; {@link Codec#bytes} passes them unchanged.
     * @param <T>   the type of the values.
     * @return a publisher that uses no resources until it has a subscriber.
     */
    default <T> Flow.Publisher<Message<T>> publisher(final Start start, final Codec<T> codec)
    {
        return new LogPublisher<>(this, start, codec);
    }

    /**
     * Appends a command. This is the simplest way to append; {@link #newAppender} has lower latency. An I/O thread
     * sends the commands in call order. This method blocks while 4,096 commands are waiting, or while they fill this
     * log's part of the process's memory for requests. That is a sixteenth of the heap, unless the system property
     * {@code synod.queueMemory} sets it.
     * <p>
     * <b>Timeouts.</b> The future has no timeout, and also waits while there is no leader.
     * {@link CompletableFuture#orTimeout} stops the wait but does not cancel the command, which may still be appended.
     * <p>
     * <b>Order.</b> If a command fails, and its future has neither been read nor got a callback, the later commands of
     * the same thread fail too, until the application has read one of these futures. So it is safe to wait only for the
     * last command.
     * <p>
     * <b>Callbacks</b> run on dedicated daemon threads, so they may block, throw, append, wait for other futures, and
     * close the log. They start in command order, one at a time. But if one has not returned after 100 ms, even because
     * of a garbage collection, later callbacks overtake it, on up to 64 threads. Use a listener if the order matters.
     *
     * @param command the command, which is copied.
     * @return the command's sequence. The future fails with {@link UnknownOutcomeException} if it is unknown whether
     *         the command is in the log, with {@link IllegalArgumentException} if the command is too long, and with
     *         {@link IllegalStateException} if it was not sent.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<Long> append(byte[] command) throws InterruptedException;

    /**
     * Encodes a value on the calling thread, and appends it like {@link #append(byte[])}.
     *
     * @param value the value; not null.
     * @param codec encodes the value.
     * @param <T>   the type of the value.
     * @return the command's sequence.
     * @throws IllegalArgumentException if the codec fails, with its exception as the cause.
     * @throws InterruptedException if this thread is interrupted while it encodes or waits for capacity.
     */
    default <T> CompletableFuture<Long> append(final T value, final Codec<T> codec) throws InterruptedException
    {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(codec, "codec");
        final byte[] command;
        try
        {
            command = Objects.requireNonNull(codec.encode(value), "the codec returned null");
        }
        catch (final InterruptedException ex)
        {
            throw ex;
        }
        catch (final Exception ex)
        {
            // A caller that waits only for its last command would overlook a failed future.
            throw new IllegalArgumentException(
                "a " + value.getClass().getName() + " cannot be encoded, so it was not appended: " + ex, ex);
        }
        return append(command);
    }

    /**
     * Appends several commands atomically: the log gets all of them, in one entry and with consecutive sequences, or
     * none. Subscribers and state machines still receive them one by one. Ordering, timeouts and callbacks are as for
     * {@link #append}.
     *
     * @param commands 1 to {@link #MAX_ATOMIC_COMMANDS} commands, which are copied. Their lengths, plus
     *                 {@link #ATOMIC_COMMAND_OVERHEAD} for each, must not exceed {@code limits.maxCommandLength}.
     * @return the first command's sequence. The future fails as for {@link #append}.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<Long> appendAll(List<byte[]> commands) throws InterruptedException;

    /**
     * Like {@link #appendAll}, but never blocks. If too many commands are in flight, nothing is sent and the future
     * fails with {@link java.util.concurrent.RejectedExecutionException}.
     */
    CompletableFuture<Long> appendAllAsync(List<byte[]> commands);

    /**
     * Appends a command that has a subject or a condition, or an atomic group of them. The leader decides a condition
     * against all earlier commands, once, even across failovers. Ordering, timeouts and callbacks are as for
     * {@link #append}.
     *
     * @return the first command's sequence. The future fails with {@link ConflictException} if another command has
     *         violated a condition. It fails with a {@link SynodException} if the condition's sequence is too old
     *         ({@link Reason#CONDITION_TOO_OLD}) or beyond the end of the log ({@link Reason#INVALID_POSITION}), or if
     *         it is a {@link LogPosition} and a member runs release 1.1.0 ({@link Reason#UNSUPPORTED}). Nothing is
     *         appended in these cases. Other failures are as for {@link #append}.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<Long> publish(Append append) throws InterruptedException;

    /**
     * Like {@link #publish}, but never blocks. If too many commands are in flight, nothing is sent and the future fails
     * with {@link java.util.concurrent.RejectedExecutionException}.
     */
    CompletableFuture<Long> publishAsync(Append append);

    /**
     * Returns a view whose listeners, subscriptions and publishers get only the commands with certain subjects. Members
     * do not send the others. Sequences remain the log's, and a reader's position also advances over what it does not
     * get. So a named reader fails with {@link Reason#INVALID_POSITION} if its name was used with other patterns.
     *
     * @param patterns 1 to 256 subjects, or prefixes followed by {@code *}, with at most 4,096 bytes in all,
     *                 counting one byte between patterns.
     * @return a view whose other methods are this log's. Closing it has no effect.
     * @throws IllegalArgumentException if a pattern is invalid.
     * @throws IllegalStateException    if this log is a filtered view already.
     */
    OrderedLog filter(String... patterns);

    /**
     * Returns a view whose readers continue at the oldest retained command if retention has overtaken them, instead of
     * failing with {@link LogTruncatedException}. With a wrapper of a log, call this on the wrapper.
     *
     * @param onGap is told which commands the reader misses, on the handler's thread and in order with the commands. If
     *              it throws, the reader stays before the gap.
     * @return a view whose other methods are this log's. Closing it has no effect.
     */
    default OrderedLog allowGaps(final Consumer<LogTruncatedException> onGap)
    {
        return new GapsView(this, onGap);
    }

    /**
     * Returns whether this client or node has appended a command to this log, with any of its futures, appenders or
     * producers. It remembers at least its last 32,768 sessions, and none from before its own start.
     *
     * @param sessionId the command's {@link Message#sessionId}.
     */
    boolean isOwn(long sessionId);

    /** Like {@link #openProducer(String, ProducerOptions)}, with the default options. */
    default CompletableFuture<LogProducer> openProducer(final String name)
    {
        return openProducer(name, ProducerOptions.defaults());
    }

    /**
     * Opens a named producer, and fences the previous producer with that name. The log drops duplicates of a producer's
     * commands, even if they are resent after the application has crashed. In a cluster with credentials, a name
     * belongs to the client that first used it. This method does not block. Timeouts and callbacks are as for
     * {@link #append}, except that the caller can cancel the request by completing the future.
     *
     * @param name 1 to {@link LogProducer#MAX_NAME_LENGTH} printable ASCII characters, without spaces.
     * @return a producer that the caller must close. The future fails with a {@link SynodException}:
     *         {@link Reason#PRODUCER_FENCED} for a stale epoch, {@link Reason#NOT_PERMITTED} for another client's name,
     *         and {@link Reason#LIMIT_REACHED} if the log has 10,000 producers.
     */
    CompletableFuture<LogProducer> openProducer(String name, ProducerOptions options);

    /**
     * Appends a command like {@link #append}, and returns the state machine's result. All members must run the state
     * machine. The command is applied exactly once, and its result is delivered even across failovers.
     *
     * @param command the command, which is copied.
     * @return the bytes that the state machine passed to {@link ReplicatedStateMachine.Reply#reply}; empty if it did
     *     not reply. The future fails as for {@link #append}. It also fails with {@link UnknownOutcomeException} if the
     *     command is in the log but its result was lost, because the session closed or because too many large results
     *     were in flight during a leader change.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<byte[]> submit(byte[] command) throws InterruptedException;

    /**
     * Like {@link #submit(byte[])}, but transforms the result before the future completes. This is faster than
     * {@link CompletableFuture#thenApply}, because the I/O thread wakes a waiting caller directly.
     *
     * @param command the command, which is copied.
     * @param next    receives the result and null, or null and the failure. It runs on the thread that waits for the
     *                future, or else on the shared callback thread, so it must be quick and must not block.
     * @param <T>     the type of the transformed result.
     * @return a future that completes like the stage that {@code next} returns, or fails with what {@code next} throws.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    default <T> CompletableFuture<T> submit(
        final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return submit(command).handle(next).thenCompose(stage -> stage);
    }

    /**
     * Appends a command in order with commands from {@link #submit}, but is faster because it discards the result.
     * Later commands and linearizable queries see its effect. Its callbacks may run before the callbacks of earlier
     * submitted commands.
     *
     * @param command the command, which is copied.
     * @return a future that completes once the command is in the log, so that all members will apply it. It fails as
     *         for {@link #append}.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    default CompletableFuture<Void> submitWithoutAnswer(final byte[] command) throws InterruptedException
    {
        return submit(command).thenApply(answer -> null);
    }

    /**
     * Runs a read-only query in {@link ReplicatedStateMachine#onQuery}. Nothing is written to the log.
     *
     * @param query       up to {@link ReplicatedStateMachine.Query#MAX_LENGTH} bytes, which are copied.
     * @param consistency how fresh the result must be.
     * @return the query's result. The future fails with {@link IllegalStateException} if there is no state machine or
     *         it threw an exception, and with {@link IllegalArgumentException} if the query is too long.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    CompletableFuture<byte[]> query(byte[] query, Consistency consistency) throws InterruptedException;

    /**
     * Like {@link #query(byte[], Consistency)}, but transforms the result before the future completes.
     *
     * @param query       up to {@link ReplicatedStateMachine.Query#MAX_LENGTH} bytes, which are copied.
     * @param consistency how fresh the result must be.
     * @param next        as for {@link #submit(byte[], BiFunction)}.
     * @param <T>         the type of the transformed result.
     * @return a future that completes like the stage that {@code next} returns, or fails with what {@code next} throws.
     * @throws InterruptedException if this thread is interrupted while it waits for capacity.
     */
    default <T> CompletableFuture<T> query(
        final byte[] query,
        final Consistency consistency,
        final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
        throws InterruptedException
    {
        return query(query, consistency).handle(next).thenCompose(stage -> stage);
    }

    /**
     * Like {@link #append}, but never blocks. If too many commands are in flight, nothing is sent and the future fails
     * with {@link java.util.concurrent.RejectedExecutionException}.
     */
    CompletableFuture<Long> appendAsync(byte[] command);

    /**
     * Like {@link #submit(byte[])}, but never blocks. If too many commands are in flight, nothing is sent and the
     * future fails with {@link java.util.concurrent.RejectedExecutionException}.
     */
    CompletableFuture<byte[]> submitAsync(byte[] command);

    /**
     * Like {@link #query(byte[], Consistency)}, but never blocks. If too many requests are in flight, the future fails
     * with {@link java.util.concurrent.RejectedExecutionException}.
     */
    CompletableFuture<byte[]> queryAsync(byte[] query, Consistency consistency);

    /**
     * Opens a querier, which runs queries without futures for the lowest latency.
     *
     * @return a querier that is not connected yet; {@link Querier#poll} connects it.
     */
    Querier newQuerier();

    /**
     * Waits until a leader accepts commands. {@link #append} waits automatically; use this method to report readiness.
     *
     * @return false if there is no leader within the timeout.
     * @throws InterruptedException if this thread is interrupted.
     * @throws IllegalStateException if this log is closed, or has stopped because of a fault.
     */
    default boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        final long timeoutNs = TimeUnit.NANOSECONDS.convert(timeout);
        try (Appender appender = newAppender())
        {
            while (!appender.isConnected())
            {
                if (appender.obstacle() == Appender.CLOSED)
                {
                    throw new SynodException(Reason.CLOSED, "the log was closed");
                }
                if (System.nanoTime() - startNs >= timeoutNs)
                {
                    return false;
                }
                final int workCount = appender.poll((requestId, sequence, durability) ->
                {
                    // Nothing was offered.
                });
                if (workCount == 0)
                {
                    TimeUnit.MILLISECONDS.sleep(1);
                }
            }
            return true;
        }
    }

    /**
     * Registers a resource that this log's client or node must close before closing its own connections. All dependents
     * begin to close together, and have a few seconds to finish. The default implementation does nothing.
     *
     * @return an action that cancels the registration; run it when the dependent has closed.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default Runnable closeFirst(final Dependent dependent)
    {
        return () -> {};
    }

    /**
     * Stores the queued commands, and closes this log with all its appenders and subscriptions. Also waits for running
     * handlers to return, and at most a few seconds for the callbacks of {@link #append}.
     * <p>
     * The wait for commands ignores interrupts. It ends after 5 seconds without an acknowledgement, or 30 seconds in
     * all, and the remaining futures then fail. It omits commands whose futures have timed out or were cancelled.
     *
     * @throws SynodException with the number of commands that were not stored, unless a thread waits for their futures,
     *     or a callback such as {@code whenComplete} gets their failures. The log is closed nevertheless.
     */
    @Override
    void close();
}

// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the log on a dedicated daemon thread, and calls a handler for each command, in order and one at a time. Start
 * one with {@link OrderedLog#listen(Start, Codec, java.util.function.Consumer)}. The thread sleeps while there is
 * nothing to read. The handler may block; that delays only this listener.
 * <p>
 * <b>Failures.</b> By default, a listener never skips a command. It stops, logs the cause and fails {@link #completion}
 * if:
 * <ul>
 * <li>the handler throws anything, including an {@link Error};</li>
 * <li>a command cannot be decoded ({@link DecodingException});</li>
 * <li>the next command has been truncated ({@link LogTruncatedException});</li>
 * <li>the stored position that it starts from is not valid for the log ({@link PositionException});</li>
 * <li>a fault stops the node, or the subscription fails as described for {@link Subscription#poll(int)}.</li>
 * </ul>
 * {@link #nextSequence} is then the command that was not handled, and a named listener resumes with it when it is
 * started again. A failover or an unreachable cluster is not a failure: the listener waits. An {@link ErrorPolicy}
 * changes what happens in the first two cases.
 * <p>
 * Any thread may call these methods.
 */
public interface Listener extends AutoCloseable
{
    /**
     * Returns a future that completes when the listener has stopped: normally if the listener or its log was closed,
     * and otherwise with the cause. Completing or cancelling it does not stop the listener.
     */
    CompletableFuture<Void> completion();

    /**
     * Waits until the listener has handled or skipped a command, for example one that the caller has just appended. The
     * caller then sees everything that the handler wrote up to that command.
     *
     * @param sequence the command's sequence.
     * @param timeout  how long to wait.
     * @return false if the timeout expired first.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException if the listener stops before that command, or has stopped because its log was restored or
     *     dropped, with its failure as the cause; or if the handler calls this method and would wait for itself.
     */
    boolean awaitHandled(long sequence, Duration timeout) throws InterruptedException;

    /**
     * Waits until the listener has passed every command that was acknowledged, to any client, before this call. It asks
     * the leader for the {@linkplain OrderedLog#endSequence end of the log}, and then waits like {@link #awaitHandled}.
     *
     * @return false if the timeout expired first, for example because there is no leader.
     * @throws InterruptedException if this thread is interrupted.
     * @throws SynodException       as for {@link #awaitHandled}, or if the listener has failed, or the log is closed.
     */
    boolean awaitCaughtUp(Duration timeout) throws InterruptedException;

    /**
     * Asks the leader how far this listener is behind, without blocking. The future waits while there is no leader,
     * and until the listener has found its start. It fails with {@link SynodException} if the listener has failed.
     * Completing the future cancels the request.
     *
     * @return the number of commands that the listener has yet to pass, including those that its filter will drop.
     */
    CompletableFuture<Long> lag();

    /** Returns the sequence of the next command to handle. */
    long nextSequence();

    /**
     * Returns the position after the commands that the listener has handled or skipped, or that its filter has dropped.
     * Unlike {@link Message#position}, it also advances while a filter matches nothing. Store it from time to time and
     * after {@link #close}, and resume with {@link Start#position(LogPosition)}. In the handler, the current command is
     * not included.
     */
    default LogPosition position()
    {
        return LogPosition.ofSequence(nextSequence());
    }

    /** Returns whether the listener is running, has a member to read from, and is not {@linkplain #status stalled}. */
    boolean isServed();

    /** Returns the listener's health, and the counts of its {@link ErrorPolicy}. It does not block. */
    default ListenerStatus status()
    {
        final boolean hasEnded = completion().isDone();
        return new ErrorReports(System.Logger.Level.OFF)
            .status(hasEnded, hasEnded ? completion().handle((done, ex) -> ex).join() : null, List.of());
    }

    /**
     * Stops the listener after the current command, and saves the position of a named listener. Waits for a running
     * handler to return, without interrupting it. If the handler calls this method, the listener stops when the handler
     * returns.
     */
    @Override
    void close();
}

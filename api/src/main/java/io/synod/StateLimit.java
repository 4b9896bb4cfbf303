// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.function.Consumer;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;

/**
 * Keeps the state of a {@link ReplicatedStateMachine} within its members' heaps, which may differ in size.
 * <p>
 * The leader decides whether to reject a command before it enters the log. To reject a command, it appends a substitute
 * instead, to which the state machine replies with a rejection. So all members behave identically whatever their heap
 * sizes, including during replay, and a later leader cannot undo the rejection. A caller that waits for the
 * result gets that reply. Any other fails with {@code LIMIT_REACHED} or {@code NOT_PERMITTED}.
 * <p>
 * Several threads call these methods while another applies commands. They must not block.
 */
public interface StateLimit
{
    /**
     * Called once when the member starts, before the first command.
     *
     * @param memberId  this member's id.
     * @param heapBytes the heap that remains for the state and the rest of the process, after the member's own needs.
     */
    void onStart(int memberId, long heapBytes);

    /**
     * Returns the approximate heap usage of the state, including memory that is no longer needed but not yet freed.
     *
     * @return a size in bytes; -1, the default, if it is unknown.
     */
    default long heapBytes()
    {
        return -1;
    }

    /**
     * Frees a part of the memory that the state no longer needs. It is called while there are no commands to apply, on
     * the thread that applies them. Members call it at different times, so it must not change any result or digest.
     *
     * @return whether it has freed something, and should be called again soon; false by default.
     */
    default boolean reclaim()
    {
        return false;
    }

    /**
     * Reports the heap usage of the other state machines that are combined with this one on the same log. Their usage
     * reduces the heap available to this one. It is called frequently, but only if all the combined machines know their
     * {@link #heapBytes}.
     *
     * @param bytes their current total.
     */
    default void onOthersHeap(final long bytes)
    {
        // By default each state gets an equal share of the heap, regardless of the others' usage.
    }

    /**
     * Reports the heap usage of the state machines of the node's other logs, which all share the heap given to
     * {@link #onStart}. It is called frequently on a node with named logs, between commands. Members see different
     * values, so applying a command must not depend on it.
     *
     * @param bytes the current total of those state machines that know their {@link #heapBytes}.
     */
    default void onOtherLogsHeap(final long bytes)
    {
        // By default a state may use the whole heap, regardless of other logs' usage.
    }

    /**
     * Reports, at startup, the longest command that {@link #authorize} may return. The leader never appends a longer
     * one, so its client would keep waiting.
     *
     * @param length in bytes.
     */
    default void onMaxCommandLength(final int length)
    {
        // Most machines do not lengthen commands.
    }

    /**
     * Returns the substitute for a command that would make the state too large. It is called only on the leader, on the
     * replica thread.
     *
     * @param buffer contains the command.
     * @param offset where the command starts in the buffer.
     * @param length the length of the command.
     * @return a command that the state machine rejects in any state; or null to append the original command.
     */
    DirectBuffer refusalOf(DirectBuffer buffer, int offset, int length);

    /**
     * Decides whether a client may send a command or query, and may replace the request with a restricted one. The
     * member has already checked that a command's sender has the right {@code append}, and a query's sender the right
     * {@code read}. Only the state machine knows what a reply reveals: if a command returns stored data, override this
     * method and reject the command unless {@link Caller#mayRead}.
     * <p>
     * The member that receives the request calls this on its replica thread, before a command is in the log, and again
     * if the client resends it. Use only the arguments, not the state. If the decision depends on the state, return a
     * request that includes the caller's name and let the machine decide when it applies that request. This method is
     * not called for clients that have the cluster's key file, or in a cluster without credentials.
     * <p>
     * By default, requests of a client with a prefix go to {@link #confined} and all others are allowed.
     *
     * @param caller   the client that sent the request.
     * @param request  a buffer that contains the command or query.
     * @param offset   of the request in the buffer.
     * @param length   of the request.
     * @param refusals takes the reason for a rejection, for the member's audit log. Calling it makes a replacement
     *     count as a rejection.
     * @return {@code request} itself to allow it; another buffer, whose entire content replaces the request; or null to
     *     drop the request. A dropped command fails, and a dropped query leaves the client waiting.
     */
    default DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        return caller.prefix().isEmpty() ? request : confined(caller.prefix(), request, offset, length, refusals);
    }

    /**
     * Restricts a command or query from a client whose credentials have a prefix. The default {@link #authorize} calls
     * this before a command is in the log, so use only the request, not the state.
     *
     * @param request  a buffer that contains the command or query.
     * @param refusals takes the reason for a rejection, for the member's audit log.
     * @return {@code request} itself to allow it; another request, which the state machine rejects or executes in part;
     *         or null, the default, to drop it.
     */
    default DirectBuffer confined(
        final String prefix,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        refusals.accept("the state machine does not support credentials with a prefix");
        return null;
    }

    /**
     * Checks a command that {@link #authorize} has allowed, if the state machine passes it on to other named logs.
     *
     * @param targets accepts the names of the logs that the client may write to.
     * @return as for {@link #authorize}.
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default DirectBuffer authorizeTargets(
        final Predicate<String> targets,
        final DirectBuffer command,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        return command;
    }

    /**
     * Returns a command that this member wants to append, for example to announce its capacity. It is polled many times
     * a second, except while the previous such command is in flight.
     *
     * @return null if there is none.
     */
    byte[] ownCommand();

    /**
     * Returns a one-line explanation for operators of why commands are being rejected.
     *
     * @return null if no commands are being rejected.
     */
    String alarm();
}

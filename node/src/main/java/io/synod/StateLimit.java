// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.function.Consumer;

import org.agrona.DirectBuffer;

/**
 * Keeps the state of a {@link ReplicatedStateMachine} within the heap of its members, which may differ between them.
 * <p>
 * What to refuse is decided before a command is in the log, by the member that leads. In the log another command takes
 * its place, which the machine answers with a refusal. So all members do the same, whatever their heaps, also when they
 * read the log again; and a refusal stays one, whoever leads next.
 * <p>
 * The methods are called by several threads, while another one applies commands. They must not wait.
 */
public interface StateLimit
{
    /**
     * The member starts. Called once, before the first command.
     *
     * @param memberId  of this member.
     * @param heapBytes that this member leaves to the state, and to what else is in the process.
     */
    void onStart(int memberId, long heapBytes);

    /**
     * What the state takes of the heap.
     *
     * @return bytes, about; -1, the default, if that is not known.
     */
    default long heapBytes()
    {
        return -1;
    }

    /**
     * There are other state machines in the process, which leave less of the heap to this state. Called often, if all
     * of them know their {@link #heapBytes}.
     *
     * @param bytes that their states take now.
     */
    default void onOthersHeap(final long bytes)
    {
        // Without this method a state has an equal part of the heap, whatever the others take.
    }

    /**
     * Reports the oldest Synod release among the members, so that {@link #authorize} and {@link #refusalOf} put nothing
     * into the log that a member cannot apply. Called on the same thread as those methods, whenever the value changes.
     * Members may see different values at the same time, so applying a command must not depend on it.
     *
     * @param version the lowest version of the protocol between members: 3 for release 0.1.0, and less for earlier
     *                releases. It is 0 at startup, and while there is a member that this one has not yet heard from.
     */
    default void onClusterVersion(final int version)
    {
        // Most machines do not depend on the release of Synod.
    }

    /**
     * What is appended in the place of a command that the state has no room for. Called only while this member leads,
     * on the thread that talks to the other members.
     *
     * @param buffer of the command.
     * @param offset of the command.
     * @param length of the command.
     * @return a command that the machine refuses, whatever its state; null to append the one that has come.
     */
    DirectBuffer refusalOf(DirectBuffer buffer, int offset, int length);

    /**
     * Decides whether a client may make a command or query, and may replace the request with a restricted one. The
     * member has already checked that a command's sender has {@code append} and a query's sender has {@code read}. Only
     * the state machine knows what a reply reveals: if a command returns stored data, override this method and reject
     * the command unless {@link Caller#mayRead}.
     * <p>
     * The member that receives the request calls this on its replica thread, before a command is in the log, and again
     * if the client resends it. Use only the arguments, not the state. If the decision depends on the state, return a
     * request that includes the caller's name and let the machine decide when it applies that request. This method is
     * not called for holders of the cluster's key file, or in a cluster without credentials.
     * <p>
     * By default, requests of a client with a prefix go to {@link #confined} and all others are allowed.
     *
     * @param caller   the client that sent the request.
     * @param request  a buffer that contains the command or query.
     * @param offset   of the request in the buffer.
     * @param length   of the request.
     * @param refusals takes the reason for a rejection, for the member's audit log.
     * @return {@code request} itself to allow it; another buffer, all of which is used in its place; or null to drop
     * the request without a reply, which leaves the client waiting.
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
     * Restricts a command or query of a client whose credentials have a prefix. The default {@link #authorize} calls
     * this before a command is in the log, so use only the request, not the state.
     *
     * @param request  the command or query is a part of it.
     * @param refusals gets the reason if the client may not have what it wants, for the member's audit log.
     * @return the request itself if it may be done; or another one, which the machine refuses or does only in part; or
     * null, the default, to do nothing and not answer.
     */
    default DirectBuffer confined(
        final String prefix,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        refusals.accept("the state machine has no keys with prefixes");
        return null;
    }

    /**
     * A command that this member itself wants in the log, for instance to tell the others how much it can bear. Asked
     * for many times a second, but not while the last one is under way.
     *
     * @return null if there is none.
     */
    byte[] ownCommand();

    /**
     * Why commands are refused.
     *
     * @return for operators, one line; null while none are.
     */
    String alarm();
}

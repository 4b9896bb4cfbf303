// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.util.List;

import org.agrona.concurrent.AgentTerminationException;

import io.synod.client.AdminRequests.Changed;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SnapshotAnswer;

/**
 * Requests the status of all members, or a snapshot from one.
 *
 * @deprecated Use {@link ClusterAdmin}.
 */
@Deprecated
public final class StatusClient implements AutoCloseable
{
    /** Whether a member could be reached. */
    public enum Reach
    {
        /** No node is running at the address, or its messages do not arrive here. */
        NOBODY,

        /** A node is running but does not respond: it hangs, or it waits for the other members at first startup. */
        SILENT,

        /** The member responded. */
        ANSWERED
    }

    /**
     * One member's response to a status request.
     *
     * @param address the member's address.
     * @param reach   whether the member could be reached.
     * @param status  null if the member did not respond.
     */
    public record Answer(MemberAddress address, Reach reach, MemberStatus status)
    {
    }

    interface Request<T>
    {
        T send() throws InterruptedException;
    }

    private final AdminCalls calls;

    private StatusClient(final ClientConfig config)
    {
        calls = new AdminCalls(config);
    }

    /**
     * Opens a connection to all members.
     *
     * @param config lists the members.
     * @return a client that the caller must close.
     */
    public static StatusClient open(final ClientConfig config)
    {
        return new StatusClient(config);
    }

    /** Returns the configuration, updated with any other members that {@link #askPresent} has found. */
    public ClientConfig config()
    {
        return calls.config();
    }

    /**
     * Requests the status of the cluster's current members, as reported by any of the configured ones. Removed members
     * are omitted unless they are still running.
     *
     * @param timeoutNs how long to wait for the configured members, and then again for the others.
     * @return one response per member, ordered by id.
     */
    public List<Answer> askPresent(final long timeoutNs)
    {
        return answers(() -> calls.askPresent(timeoutNs));
    }

    /**
     * Requests the status of all configured members.
     *
     * @param timeoutNs how long to wait.
     * @return one response per member, ordered by id.
     */
    public List<Answer> ask(final long timeoutNs)
    {
        return answers(() -> calls.askAll(timeoutNs));
    }

    private static List<Answer> answers(final Request<List<ClusterAdmin.Answer>> request)
    {
        return uninterrupted(request).stream().map(answer ->
            new Answer(answer.address(), Reach.valueOf(answer.reach().name()), answer.status())).toList();
    }

    /**
     * Makes a member take a snapshot, and waits until it is written.
     *
     * @param memberId  the member's id.
     * @param silenceNs how long to wait without any response from the member.
     * @return the member's last response, which reports a snapshot in progress if the member then stopped responding;
     *         null if it never responded.
     */
    public SnapshotAnswer takeSnapshot(final int memberId, final long silenceNs)
    {
        return uninterrupted(() -> calls.askForSnapshot(memberId, silenceNs));
    }

    /**
     * Requests a membership change from the leader.
     *
     * @param leader    the leader's id.
     * @param order     the change and the affected member.
     * @param timeoutNs how long to wait for the response.
     * @return the slot of the change, a {@code Proposal} code, or null if there was no response.
     */
    public Long changeMember(final int leader, final MemberOrder order, final long timeoutNs)
    {
        final Changed changed = uninterrupted(() -> calls.ask(
            leader, (member, nonce) -> member.sendChangeMember(nonce, order), Changed.class, reply -> true, timeoutNs));
        return changed == null ? null : changed.result();
    }

    /**
     * Runs a request, and turns an interrupt into Agrona's unchecked {@link AgentTerminationException}. The public
     * methods do not declare {@link InterruptedException}.
     */
    static <T> T uninterrupted(final Request<T> request)
    {
        try
        {
            return request.send();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new AgentTerminationException("this thread was interrupted");
        }
    }

    @Override
    public void close()
    {
        calls.close();
    }
}

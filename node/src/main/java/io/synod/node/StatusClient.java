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
 * Asks all members for their status at once, or one for a snapshot.
 *
 * @deprecated Use {@link ClusterAdmin}.
 */
@Deprecated
public final class StatusClient implements AutoCloseable
{
    /** How far the connection to a member got. */
    public enum Reach
    {
        /** There is no node at the address, or its messages do not arrive here. */
        NOBODY,

        /**
         * There is a node, but it does not answer: it waits for members that it has not met yet, or its process hangs.
         */
        SILENT,

        /** The member answered. */
        ANSWERED
    }

    /**
     * The answer of one member.
     *
     * @param address of the member.
     * @param reach   how far the connection got.
     * @param status  null if it did not answer.
     */
    public record Answer(MemberAddress address, Reach reach, MemberStatus status)
    {
    }

    /** A request of the administrator. */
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
     * @param config names the members.
     * @return a client; close it after use.
     */
    public static StatusClient open(final ClientConfig config)
    {
        return new StatusClient(config);
    }

    /**
     * The configuration with the members that are asked.
     *
     * @return the one that this was opened with, unless {@link #askPresent} has found other members.
     */
    public ClientConfig config()
    {
        return calls.config();
    }

    /**
     * Asks the members that the cluster has now, if one of those that are configured tells who they are. Those that
     * were removed are left out, unless they are still there.
     *
     * @param timeoutNs the longest time to wait for the answers of configured members, and then for those of others.
     * @return one for each member, in the order of their ids.
     */
    public List<Answer> askPresent(final long timeoutNs)
    {
        return answers(() -> calls.askPresent(timeoutNs));
    }

    /**
     * Asks all members and waits for their answers.
     *
     * @param timeoutNs the longest time to wait.
     * @return one for each member, in the order of their ids.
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
     * Has a member take a snapshot, and waits until that is written.
     *
     * @param memberId  of the member.
     * @param silenceNs the longest time to wait for a sign of life.
     * @return the member's last answer, which says that the snapshot is under way if the member has fallen silent
     *         since; null if it did not answer at all.
     */
    public SnapshotAnswer takeSnapshot(final int memberId, final long silenceNs)
    {
        return uninterrupted(() -> calls.askForSnapshot(memberId, silenceNs));
    }

    /**
     * Asks a member that leads for a change of the members.
     *
     * @param leader    whom to ask.
     * @param order     what is to be done with which member.
     * @param timeoutNs the longest time to wait for the answer.
     * @return the slot of the change; a code of {@code Proposal}; or null without an answer.
     */
    public Long changeMember(final int leader, final MemberOrder order, final long timeoutNs)
    {
        final Changed changed = uninterrupted(() -> calls.ask(
            leader, (member, nonce) -> member.sendChangeMember(nonce, order), Changed.class, reply -> true, timeoutNs));
        return changed == null ? null : changed.result();
    }

    /** These methods throw no {@link InterruptedException}: a thread that is interrupted gets what Agrona throws. */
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import io.synod.client.AdminRequests.Positioned;
import io.synod.client.AdminRequests.Sender;
import io.synod.client.PositionSaver;
import io.synod.client.futures.LogFutures;
import io.synod.diagnosis.MemberAnswer;
import io.synod.protocol.Proposal;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SavedPosition;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Looks after a cluster while it runs: tells how its members are, changes them, has them take snapshots, and lists and
 * removes named subscriptions. The commands of {@code synod} use it. A program that has a log gets one from
 * {@link SynodClient#admin} or {@link SynodNode#admin}; others {@link #connect}.
 * <p>
 * Each method waits until the members have answered, at most for the time that it is given, and throws
 * {@link InterruptedException} if its thread is interrupted. Several threads may use it; one waits for the other.
 */
public final class ClusterAdmin implements AutoCloseable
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
    public record Answer(MemberAddress address, Reach reach, MemberStatus status) implements MemberAnswer
    {
        @Override
        public boolean isThere()
        {
            return reach != Reach.NOBODY;
        }
    }

    /**
     * Where a named subscription goes on.
     *
     * @param name         of the subscription.
     * @param nextSequence the next command that it needs.
     * @param behind       number of commands in the log from there on.
     * @param savedAgo     how long ago its position was saved last.
     */
    public record NamedPosition(String name, long nextSequence, long behind, Duration savedAgo)
    {
    }

    private final Party party;
    private final AdminCalls calls;

    private ClusterAdmin(final ClientConfig config)
    {
        party = KeyFile.partyOf(config.transport().keys());
        calls = new AdminCalls(config);
    }

    ClusterAdmin(final ClientConfig config, final LogFutures futures)
    {
        party = KeyFile.partyOf(config.transport().keys());
        calls = new AdminCalls(config, new AdminPoller.Shared(futures));
    }

    /**
     * Opens a connection of its own to the members. It has no thread: whoever calls a method does the work.
     *
     * @param config names the members, or some of them.
     * @return an administrator; close it after use.
     */
    public static ClusterAdmin connect(final ClientConfig config)
    {
        return new ClusterAdmin(config);
    }

    /**
     * The configuration with the members that the cluster has now.
     *
     * @return the one that this was opened with, unless members have named others since.
     */
    public synchronized ClientConfig config()
    {
        return calls.config();
    }

    /**
     * Asks all members how they are. Those that were removed are left out, unless they are still there.
     *
     * @param timeout the longest time to wait for the answers of configured members, and then for those of others.
     * @return one for each member, in the order of their ids.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized List<Answer> status(final Duration timeout) throws InterruptedException
    {
        return calls.askPresent(nanosOf(timeout));
    }

    /**
     * Asks the member that leads how it is. It knows the others.
     *
     * @param timeout the longest time to wait for a leader.
     * @return empty if there was none.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized Optional<MemberStatus> leader(final Duration timeout) throws InterruptedException
    {
        return Optional.ofNullable(calls.askLeader(nanosOf(timeout)));
    }

    /**
     * Has a member take a snapshot, and waits until that is written.
     *
     * @param memberId of the member.
     * @param silence  the longest time to wait for a sign of life.
     * @return the member's last answer, which says that the snapshot is under way if the member has fallen silent
     *         since; empty if it did not answer at all.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized Optional<SnapshotAnswer> takeSnapshot(final int memberId, final Duration silence)
        throws InterruptedException
    {
        party.require(Right.ADMINISTER);
        return Optional.ofNullable(calls.askForSnapshot(memberId, nanosOf(silence)));
    }

    /**
     * Changes a member, and waits until that is decided. What the leader refuses now but may take later is asked for
     * again.
     *
     * @param change   what is to be done.
     * @param memberId with which member.
     * @param timeout  the longest time to try.
     * @return what has come of it.
     * @throws InterruptedException if this thread is interrupted.
     */
    public MemberChangeResult change(final MemberChange change, final int memberId, final Duration timeout)
        throws InterruptedException
    {
        return change(new MemberOrder(change, memberId), timeout);
    }

    /**
     * Changes a member, as {@link #change(MemberChange, int, Duration)}.
     *
     * @param order   what is to be done with which member.
     * @param timeout the longest time to try.
     * @return what has come of it.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized MemberChangeResult change(final MemberOrder order, final Duration timeout)
        throws InterruptedException
    {
        Objects.requireNonNull(order.change(), "change must not be null");
        party.require(Right.ADMINISTER);
        return new PendingChange(calls, order).run(nanosOf(timeout));
    }

    /**
     * Asks the leader where the named subscriptions are.
     *
     * @param timeout the longest time to wait.
     * @return in the order of their names; empty if no leader has answered in time.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized Optional<List<NamedPosition>> subscriptions(final Duration timeout) throws InterruptedException
    {
        party.requireLog(Right.READ);
        final long timeoutNs = nanosOf(timeout);
        final long startNs = System.nanoTime();
        final List<NamedPosition> all = new ArrayList<>();
        SavedPosition next = positionBehind("", timeoutNs);
        while (next != null && !next.name().isEmpty())
        {
            all.add(new NamedPosition(next.name(), next.nextSequence(),
                Math.max(0, next.decidedSequence() + 1 - next.nextSequence()),
                Duration.ofNanos(next.timeNs() - next.savedNs())));
            next = positionBehind(next.name(), timeoutNs - (System.nanoTime() - startNs));
        }
        return next == null ? Optional.empty() : Optional.of(all);
    }

    private SavedPosition positionBehind(final String name, final long timeoutNs) throws InterruptedException
    {
        return askForPosition((leader, nonce) -> leader.sendAskPosition(nonce, name), timeoutNs);
    }

    /** Returns null if no leader has replied in time. */
    private SavedPosition askForPosition(final Sender request, final long timeoutNs) throws InterruptedException
    {
        // A journal that is full now may have room later. With a member that knows no positions, there are none.
        final Positioned reply = calls.askLeader(request, Positioned.class,
            positioned -> positioned.result() == 0 || positioned.result() == Proposal.OLDER_MEMBER, timeoutNs);
        return reply == null ? null : reply.position();
    }

    /**
     * Removes a named subscription: nothing is kept for it any more. If one of the name is open, its next position
     * makes the name anew.
     *
     * @param name    of the subscription.
     * @param timeout the longest time to wait.
     * @return false if no leader has answered in time.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized boolean removeSubscription(final String name, final Duration timeout)
        throws InterruptedException
    {
        SubscriptionNames.check(name);
        party.require(Right.ADMINISTER);
        return askForPosition(
            (leader, nonce) -> leader.sendSavePosition(nonce, name, PositionSaver.REMOVE), nanosOf(timeout)) != null;
    }

    private static long nanosOf(final Duration time)
    {
        final Duration longest = Duration.ofNanos(Long.MAX_VALUE);
        return time.compareTo(longest) < 0 ? time.toNanos() : Long.MAX_VALUE;
    }

    /** Closes the connection, unless that belongs to a log. */
    @Override
    public synchronized void close()
    {
        calls.close();
    }
}

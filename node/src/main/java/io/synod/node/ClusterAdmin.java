// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.client.AdminRequests.Positioned;
import io.synod.client.AdminRequests.Sender;
import io.synod.client.PositionSaver;
import io.synod.client.logs.SubscriptionNames;
import io.synod.diagnosis.MemberAnswer;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Proposal;
import io.synod.session.Claimant;
import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.MachineVersion;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.SavedPosition;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipStatus;
import io.synod.transport.client.SnapshotAnswer;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/**
 * Administers a running cluster: reports member status, changes the membership, triggers snapshots, and lists and
 * removes named subscriptions. The {@code synod} commands are built on it. Get one from {@link SynodClient#admin} or
 * {@link SynodNode#admin}, or open a standalone one with {@link ClientBuilder#connectAdmin}.
 * <p>
 * Each method blocks until the members respond or its timeout expires, and throws {@link InterruptedException} if the
 * thread is interrupted. This class is thread-safe; concurrent calls run one at a time.
 */
public final class ClusterAdmin implements AutoCloseable
{
    /** Whether a member could be reached. */
    public enum Reach
    {
        /** No node is running at the address, or its messages do not arrive here. */
        NOBODY,

        /** A node is running but does not respond: it hangs, or it waits for the other members at first startup. */
        SILENT,

        /** The member responded. */
        ANSWERED,

        /** The member runs a release before 1.1.0, whose responses this client cannot use. */
        OUTDATED
    }

    /**
     * One member's response to a status request.
     *
     * @param address the member's address.
     * @param reach   whether the member could be reached.
     * @param status  null if the member did not respond.
     */
    public record Answer(MemberAddress address, Reach reach, MemberStatus status) implements MemberAnswer
    {
        @Override
        public boolean isThere()
        {
            return reach != Reach.NOBODY;
        }

        @Override
        public boolean isOutdated()
        {
            return reach == Reach.OUTDATED;
        }
    }

    /**
     * The saved position of a named subscription.
     *
     * @param name         the subscription's name.
     * @param nextSequence the next command that it will receive.
     * @param behind       its lag, in commands.
     * @param savedAgo     the time since its position was last saved.
     */
    public record NamedPosition(String name, long nextSequence, long behind, Duration savedAgo)
    {
    }

    /** The caller's rights on the administered log. {@link #clusterParty} has its rights on the cluster as a whole. */
    private final Party party;
    private final Party clusterParty;
    private final AdminCalls calls;

    ClusterAdmin(final Party party, final Party clusterParty, final AdminCalls calls)
    {
        this.party = party;
        this.clusterParty = clusterParty;
        this.calls = calls;
    }

    /**
     * Returns the configuration, updated with the current members if the cluster has reported a different list.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    public synchronized ClientConfig config()
    {
        return calls.config();
    }

    /**
     * Requests the status of all members. Removed members are omitted unless they are still running.
     *
     * @param timeout how long to wait for the configured members, and then again for any other members that they
     *                report.
     * @return one response per member, ordered by id.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized List<Answer> status(final Duration timeout) throws InterruptedException
    {
        return calls.askPresent(NANOSECONDS.convert(timeout));
    }

    /**
     * Requests the leader's status, which includes its view of the other members.
     *
     * @param timeout how long to wait for a leader.
     * @return empty if there was no leader.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized Optional<MemberStatus> leader(final Duration timeout) throws InterruptedException
    {
        return Optional.ofNullable(calls.askLeader(NANOSECONDS.convert(timeout)));
    }

    /**
     * Makes a member take a snapshot, and waits until it is written.
     *
     * @param memberId the member's id.
     * @param silence  how long to wait without any response from the member.
     * @return the member's last response; empty if it never responded. If the member stopped responding before it
     *     finished, the response reports a snapshot in progress.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized Optional<SnapshotAnswer> takeSnapshot(final int memberId, final Duration silence)
        throws InterruptedException
    {
        party.require(Right.ADMINISTER);
        return Optional.ofNullable(calls.askForSnapshot(memberId, NANOSECONDS.convert(silence)));
    }

    /**
     * Changes the membership, and waits until the change is decided. Transient rejections are retried.
     *
     * @param change   the kind of change.
     * @param memberId the affected member.
     * @param timeout  how long to keep trying.
     * @return the outcome.
     * @throws InterruptedException if this thread is interrupted.
     */
    public MemberChangeResult change(final MemberChange change, final int memberId, final Duration timeout)
        throws InterruptedException
    {
        return change(new MemberOrder(change, memberId), timeout);
    }

    /**
     * Changes the membership, like {@link #change(MemberChange, int, Duration)}.
     *
     * @param order   the change and the affected member.
     * @param timeout how long to keep trying.
     * @return the outcome.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized MemberChangeResult change(final MemberOrder order, final Duration timeout)
        throws InterruptedException
    {
        Objects.requireNonNull(order.change(), "change must not be null");
        clusterParty.require(Right.ADMINISTER);
        return new PendingChange(calls, order).run(NANOSECONDS.convert(timeout));
    }

    /**
     * Activates the newest version of each of the log's {@linkplain io.synod.Versioned state machines}, and waits until
     * the leader has applied it. This is needed only with the option {@code machineVersions=manual}. Afterward, no
     * member can be rolled back. Needs the right {@code administer}.
     *
     * @param timeout how long to wait.
     * @return the leader's report on each state machine that was upgraded; empty if none had a newer version.
     * @throws SynodException with {@link Reason#REJECTED} if a member has other code or does not respond, and with
     *     {@link Reason#TIMED_OUT} or {@link Reason#UNREACHABLE} if the outcome is unknown.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized List<MachineVersion> activateVersions(final Duration timeout) throws InterruptedException
    {
        party.require(Right.ADMINISTER);
        return PendingActivation.run(calls, NANOSECONDS.convert(timeout));
    }

    /** One round of {@code synod skip}, for the main log's administrator. Returns the replies by member id. */
    @Internal
    public synchronized SortedMap<Integer, SkipStatus> skip(final SkipRequest request, final Duration timeout)
        throws InterruptedException
    {
        party.require(Right.ADMINISTER);
        return calls.askEach(
            (outbox, nonce) -> outbox.sendSkip(nonce, request), SkipStatus.class, NANOSECONDS.convert(timeout));
    }

    /**
     * Requests the positions of all named subscriptions from the leader.
     *
     * @param timeout how long to wait.
     * @return the positions, ordered by name; empty if no leader responded in time.
     * @throws IllegalStateException if the leader runs a release that cannot list these names.
     * @throws InterruptedException  if this thread is interrupted.
     */
    public synchronized Optional<List<NamedPosition>> subscriptions(final Duration timeout) throws InterruptedException
    {
        party.requireLog(Right.READ);
        final long timeoutNs = NANOSECONDS.convert(timeout);
        final long startNs = System.nanoTime();
        final Map<String, NamedPosition> all = new TreeMap<>();
        SavedPosition next = positionAfter("", timeoutNs);
        while (next != null && !next.name().isEmpty())
        {
            final NamedPosition position = new NamedPosition(next.name(), next.nextSequence(),
                Math.max(0, next.decidedSequence() + 1 - next.nextSequence()),
                Duration.ofNanos(next.timeNs() - next.savedNs()));
            all.put(next.name(), position);
            next = positionAfter(next.name(), timeoutNs - (System.nanoTime() - startNs));
        }
        return next == null ? Optional.empty() : Optional.of(new ArrayList<>(all.values()));
    }

    private SavedPosition positionAfter(final String name, final long timeoutNs) throws InterruptedException
    {
        final Positioned reply = askForPosition((leader, nonce) -> leader.sendAskPosition(nonce, name), timeoutNs);
        return reply == null ? null : reply.position();
    }

    /** Returns null if no leader has replied in time. */
    private Positioned askForPosition(final Sender request, final long timeoutNs) throws InterruptedException
    {
        // Accept only the final results below, and retry on any other; for example, a full journal may have space
        // later.
        return calls.askLeader(request, Positioned.class,
            reply -> reply.result() == 0 || reply.result() == Proposal.NOT_OWNER ||
                reply.result() == Proposal.NO_CHANGE, timeoutNs);
    }

    /**
     * Removes a named subscription, so that the log is no longer retained for it. If a subscription with this name is
     * still open, it recreates the name when it next saves its position. Needs the right {@code administer}, or
     * {@code read} for a name that belongs to this client.
     *
     * @param name    the subscription's name.
     * @param timeout how long to wait.
     * @return false if no leader responded in time.
     * @throws ConfigException      if the credentials do not allow it.
     * @throws InterruptedException if this thread is interrupted.
     */
    public synchronized boolean removeSubscription(final String name, final Duration timeout)
        throws InterruptedException
    {
        SubscriptionNames.check(name);
        if (!party.mayReadLog())
        {
            party.require(Right.ADMINISTER);
        }
        final Positioned reply = askForPosition(
            (leader, nonce) -> leader.sendSavePosition(nonce, name, PositionSaver.REMOVE),
            NANOSECONDS.convert(timeout));
        if (reply != null && reply.result() == Proposal.NOT_OWNER)
        {
            throw new ConfigException("keys: '" + party + "' has no right to administer, and subscription '" + name +
                "' does not belong to it: use the owner's or an administrator's credentials");
        }
        return reply != null;
    }

    /**
     * Gives a named subscription to another client, and keeps its position. Use this when an application gets
     * credentials with a new name. Needs the right {@code administer}.
     *
     * @param name    the subscription's name.
     * @param client  the name in the new owner's credentials, or {@code (cluster)} for the cluster's key file.
     * @param timeout how long to wait.
     * @return false if no leader responded in time.
     * @throws NoSuchElementException if there is no subscription with this name.
     * @throws ConfigException        if the credentials do not allow it, or no client can have this name.
     * @throws InterruptedException   if this thread is interrupted.
     */
    public synchronized boolean assignSubscription(final String name, final String client, final Duration timeout)
        throws InterruptedException
    {
        SubscriptionNames.check(name);
        if (!Claimant.CLUSTER.equals(client))
        {
            Party.checkName(client);
        }
        party.require(Right.ADMINISTER);
        final Positioned reply = askForPosition(
            (leader, nonce) -> leader.sendAssignSubscription(nonce, name, client), NANOSECONDS.convert(timeout));
        if (reply != null && reply.result() == Proposal.NO_CHANGE)
        {
            throw new NoSuchElementException("there is no subscription '" + name + "'");
        }
        return reply != null;
    }

    /** Closes the connection, unless it belongs to a node or client. */
    @Override
    public synchronized void close()
    {
        calls.close();
    }
}

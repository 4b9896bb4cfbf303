// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;

import io.synod.Caller;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.RequestInbox;
import io.synod.transport.client.RunInbox;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Passes on the requests that a client's credentials allow, and silently drops the rest. No error is sent, because the
 * client library reports a missing right before it sends a request. A connection and a session can be used only with
 * the credentials that opened them. Ids of subscriptions, backups and queries are scoped to a connection. The leader,
 * not this class, checks who owns a named subscription, because undecided entries may have changed the owner.
 */
public final class RightsCheck implements RunInbox
{
    /**
     * The placeholder for a session's owner until this member knows that the session's opening is decided. Until then,
     * no client may use the session on this member.
     */
    public static final long UNDECIDED = -1;

    /** See {@link io.synod.StateLimit#authorize}. */
    @FunctionalInterface
    public interface Authorizer
    {
        DirectBuffer authorize(
            Caller caller, DirectBuffer request, int offset, int length, Consumer<String> refusals);

        /** See {@link io.synod.StateLimit#authorizeTargets}. */
        default DirectBuffer authorizeTargets(
            final Predicate<String> targets,
            final DirectBuffer command,
            final int offset,
            final int length,
            final Consumer<String> refusals)
        {
            return command;
        }
    }

    /**
     * Looks up owners, as in {@link Sender#owner}.
     *
     * @param ofConnection returns a connection's owner; 0 if there is no such connection.
     * @param ofSession    returns a session's owner; 0 if the session is closed or has no owner; or {@link #UNDECIDED}.
     */
    public record Owners(LongUnaryOperator ofConnection, LongUnaryOperator ofSession)
    {
    }

    private final RequestInbox next;
    private final LogScope scope;
    private final Supplier<Sender> senders;
    private final Owners owners;
    private final Authorizer authorizer;
    private final Consumer<String> orders;
    private final Consumer<String> refusals;
    private final Consumer<String> reasons = this::deny;
    private final CommandSubstitution commands =
        new CommandSubstitution((buffer, offset, length) -> authorized(buffer, offset, length, true));
    private final AppendRequest restricted = new AppendRequest();
    /** The sender of the request being checked. */
    private Sender sender;
    /** Whether the state machine has given a reason to reject that request. */
    private boolean isDenied;

    /**
     * @param senders    supplies the sender of the current request.
     * @param authorizer the state machine's check of commands and queries.
     * @param orders     gets an audit line for each administrative request.
     * @param refusals   gets an audit line for each rejected request.
     */
    public RightsCheck(
        final RequestInbox next,
        final LogScope scope,
        final Supplier<Sender> senders,
        final Owners owners,
        final Authorizer authorizer,
        final Consumer<String> orders,
        final Consumer<String> refusals)
    {
        this.next = next;
        this.scope = scope;
        this.senders = senders;
        this.owners = owners;
        this.authorizer = authorizer;
        this.orders = orders;
        this.refusals = refusals;
    }

    private boolean refuse(final String why)
    {
        refusals.accept("refused to " + sender.party() + where() + ": " + why);
        return false;
    }

    private void deny(final String why)
    {
        isDenied = true;
        refuse(why);
    }

    private String where()
    {
        return scope == LogScope.DEFAULT ? "" : " on " + scope;
    }

    /** Starts checking a request. Returns whether it has the credentials that opened its connection. */
    private boolean begin(final long connectionId)
    {
        sender = senders.get();
        isDenied = false;
        // A sender has no grants if its handshake expired while the frame was still queued. Drop such a frame, even if
        // it only opens a connection.
        return !sender.party().grants().list().isEmpty() &&
            (scope.admits(sender.party()) || refuse("its credentials do not reach this log")) &&
            (sender.owns(owners.ofConnection.applyAsLong(connectionId)) || refuse("the connection is not its own"));
    }

    private boolean may(final Right right)
    {
        return scope.allows(sender.party(), right) || lacks(right);
    }

    private boolean lacks(final Right right)
    {
        return refuse(sender.party().may(right) && !sender.party().hasGrantForm() ?
            "its right to " + right.word() + " applies only to the logs with its prefix" :
            "it has no right to " + right.word());
    }

    /**
     * Whether the sender may use a session. The owner must be checked, because session ids can be guessed, and replies
     * go to the connection that used the session last.
     */
    private boolean mayUse(final long sessionId)
    {
        final long owner = owners.ofSession.applyAsLong(sessionId);
        return may(Right.APPEND) && owner != UNDECIDED &&
            (sender.owns(owner) || refuse("session " + sessionId + " is not its own"));
    }

    private boolean mayReadLog()
    {
        return !scope.hasKeyPrefix(sender.party()) ? scope.mayReadLog(sender.party()) || lacks(Right.READ) :
            refuse("credentials with a prefix cannot read the log");
    }

    /** The request or its substitute; null if it is rejected. */
    private DirectBuffer authorized(
        final DirectBuffer request, final int offset, final int length, final boolean isCommand)
    {
        if (sender.party().isMember())
        {
            return request;
        }
        final DirectBuffer allowed =
            authorizer.authorize(scope.callerOf(sender, isCommand), request, offset, length, reasons);
        return allowed == request && isCommand && scope.isNamed() ?
            authorizer.authorizeTargets(sender.targets(), request, offset, length, reasons) : allowed;
    }

    private boolean mayAdminister(final String what)
    {
        final boolean may = may(Right.ADMINISTER);
        if (may)
        {
            orders.accept(what + where() + ", asked for by " + sender.party());
        }
        return may;
    }

    @Override
    public void onConnect(
        final long connectionId,
        final int repliesStreamId,
        final int commandsStreamId,
        final String responseChannel,
        final int version)
    {
        if (begin(connectionId))
        {
            next.onConnect(connectionId, repliesStreamId, commandsStreamId, responseChannel, version);
        }
    }

    @Override
    public void onDisconnect(final long connectionId)
    {
        if (begin(connectionId))
        {
            next.onDisconnect(connectionId);
        }
    }

    @Override
    public void onKeepAlive(
        final long connectionId, final long sessionId, final long ackedThrough, final AckMode ackMode)
    {
        if (begin(connectionId))
        {
            // Keep the connection alive even if the sender may not use the session.
            final boolean isOwn = sessionId != 0 && mayUse(sessionId);
            next.onKeepAlive(connectionId, isOwn ? sessionId : 0, isOwn ? ackedThrough : 0, ackMode);
        }
    }

    @Override
    public void onOpenSession(final long connectionId, final long nonce)
    {
        if (begin(connectionId) && may(Right.APPEND))
        {
            next.onOpenSession(connectionId, nonce);
        }
    }

    @Override
    public boolean onAppend(final long connectionId, final AppendRequest request)
    {
        if (!begin(connectionId) || !mayUse(request.sessionId()))
        {
            return true;
        }
        final DirectBuffer allowed = commands.in(request);
        if (allowed == request.buffer())
        {
            return next.onAppend(connectionId, request);
        }
        // A replacement without a reason only restricts the request.
        if ((allowed == null || isDenied) && next instanceof DeniedAppends denied)
        {
            return denied.onAppendDenied(connectionId, request, allowed);
        }
        return allowed == null || next.onAppend(connectionId, restricted.replacing(request, allowed));
    }

    /** The commands of a client with credentials are authorized one by one. */
    @Override
    public int onAppendRun(final long connectionId, final AppendRequest request)
    {
        return next instanceof RunInbox runs && senders.get().party().isMember() && begin(connectionId) &&
            mayUse(request.sessionId()) ? runs.onAppendRun(connectionId, request) : 0;
    }

    @Override
    public boolean onAppendWide(
        final long connectionId, final long sessionId, final long oldestRequestId, final int count)
    {
        return begin(connectionId) && mayUse(sessionId) &&
            next.onAppendWide(connectionId, sessionId, oldestRequestId, count);
    }

    @Override
    public void onOpenProducer(final long connectionId, final long nonce, final ProducerClaim claim)
    {
        if (begin(connectionId) && may(Right.APPEND))
        {
            next.onOpenProducer(connectionId, nonce, claim);
        }
    }

    @Override
    public void onCloseSession(final long connectionId, final long sessionId)
    {
        if (begin(connectionId) && mayUse(sessionId))
        {
            next.onCloseSession(connectionId, sessionId);
        }
    }

    @Override
    public void onAskAnswers(final long connectionId, final long sessionId, final long requestId)
    {
        if (begin(connectionId) && mayUse(sessionId))
        {
            next.onAskAnswers(connectionId, sessionId, requestId);
        }
    }

    @Override
    public void onSubscribe(final long connectionId, final long subscriptionId, final long fromSequence)
    {
        if (begin(connectionId) && mayReadLog())
        {
            next.onSubscribe(connectionId, subscriptionId, fromSequence);
        }
    }

    @Override
    public void onSubscribeFiltered(
        final long connectionId, final long subscriptionId, final long fromSequence, final SubjectFilter filter)
    {
        if (begin(connectionId) && mayReadLog())
        {
            next.onSubscribeFiltered(connectionId, subscriptionId, fromSequence, filter);
        }
    }

    @Override
    public void onCredit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        if (begin(connectionId) && mayReadLog())
        {
            next.onCredit(connectionId, subscriptionId, byteLimit);
        }
    }

    @Override
    public void onUnsubscribe(final long connectionId, final long subscriptionId)
    {
        if (begin(connectionId))
        {
            next.onUnsubscribe(connectionId, subscriptionId);
        }
    }

    @Override
    public void onAskMachine(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer query,
        final int offset,
        final int length)
    {
        final DirectBuffer allowed =
            begin(connectionId) && may(Right.READ) ? authorized(query, offset, length, false) : null;
        if (allowed != null)
        {
            final boolean isSame = allowed == query;
            next.onAskMachine(connectionId, nonce, leastSequence,
                allowed, isSame ? offset : 0, isSame ? length : allowed.capacity());
        }
    }

    @Override
    public void onAskStatus(final long connectionId, final long nonce)
    {
        if (begin(connectionId))
        {
            next.onAskStatus(connectionId, nonce);
        }
    }

    @Override
    public void onAskPosition(final long connectionId, final long nonce, final String after)
    {
        if (begin(connectionId) && mayReadLog())
        {
            next.onAskPosition(connectionId, nonce, after);
        }
    }

    @Override
    public void onAskStart(final long connectionId, final long nonce, final long timeNs, final String name)
    {
        if (begin(connectionId) && mayReadLog())
        {
            next.onAskStart(connectionId, nonce, timeNs, name);
        }
    }

    @Override
    public void onSavePosition(
        final long connectionId, final long nonce, final String name, final long nextSequence, final NameReader reader)
    {
        final boolean isRemoval = nextSequence == SubscriptionDescriptor.REMOVED;
        if (begin(connectionId) && (isRemoval && scope.allows(sender.party(), Right.ADMINISTER) ?
            mayAdminister("subscription '" + name + "' removed") : mayReadLog()))
        {
            next.onSavePosition(connectionId, nonce, name, nextSequence, reader);
        }
    }

    @Override
    public void onSaveStart(
        final long connectionId, final long nonce, final String name, final long sequence, final long timeNs)
    {
        if (begin(connectionId) && mayReadLog())
        {
            next.onSaveStart(connectionId, nonce, name, sequence, timeNs);
        }
    }

    @Override
    public void onAssignSubscription(final long connectionId, final long nonce, final String name, final String owner)
    {
        if (begin(connectionId) && mayAdminister("subscription '" + name + "' assigned to '" + owner + "'"))
        {
            next.onAssignSubscription(connectionId, nonce, name, owner);
        }
    }

    @Override
    public void onTakeSnapshot(final long connectionId, final long nonce)
    {
        if (begin(connectionId) && mayAdminister("snapshot"))
        {
            next.onTakeSnapshot(connectionId, nonce);
        }
    }

    @Override
    public void onActivateVersions(final long connectionId, final long nonce)
    {
        if (begin(connectionId) && mayAdminister("activation of versions"))
        {
            next.onActivateVersions(connectionId, nonce);
        }
    }

    @Override
    public void onSkip(final long connectionId, final long nonce, final SkipRequest request)
    {
        if (begin(connectionId) && mayAdminister(
            (request.isOrder() ? "skipping of " : "check of ") + request.step() + " of log " + request.logId()))
        {
            next.onSkip(connectionId, nonce, request);
        }
    }

    @Override
    public void onAskBackup(
        final long connectionId, final BackupKind kind, final long backupId, final long leastSlot,
        final long bytesPerSecond)
    {
        // A backup contains everything that is stored, so it also needs the right to read the log.
        if (begin(connectionId) && may(Right.ADMINISTER) && mayReadLog() && mayAdminister("backup"))
        {
            next.onAskBackup(connectionId, kind, backupId, leastSlot, bytesPerSecond);
        }
    }

    @Override
    public void onChangeMember(final long connectionId, final long nonce, final MemberOrder order)
    {
        // Rights on this log alone are not enough, because the placement of its replicas affects the whole cluster.
        if (begin(connectionId) && (mayChangeMembers() || refuse("it may not change members")) &&
            mayAdminister("change of members: " + order))
        {
            next.onChangeMember(connectionId, nonce, order);
        }
    }

    private boolean mayChangeMembers()
    {
        final Party party = sender.party();
        return !party.isLimitedToLogs() && (scope == LogScope.DEFAULT || party.may(Right.ADMINISTER));
    }
}

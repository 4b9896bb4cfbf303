// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;

import io.synod.Caller;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.RequestInbox;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/**
 * Passes on what a client with keys may ask for, and drops the rest: its own side tells it beforehand what it may do.
 * Connections need no check, because their ids are random and travel sealed.
 */
public final class RightsCheck implements RequestInbox
{
    /** Owner of a session that this member has not decided yet: nobody may use it here. */
    public static final long UNDECIDED = -1;

    /** See {@link io.synod.StateLimit#authorize}. */
    @FunctionalInterface
    public interface Authorizer
    {
        DirectBuffer authorize(
            Caller caller, DirectBuffer request, int offset, int length, Consumer<String> refusals);
    }

    private final RequestInbox next;
    private final Supplier<Party> sender;
    private final LongUnaryOperator owners;
    private final Authorizer authorizer;
    private final Consumer<String> orders;
    private final Consumer<String> refusals;
    private final Consumer<String> refusalsOfSender;
    private final Callers callers = new Callers();

    /**
     * Checks for a member.
     *
     * @param sender      who has sent the request that comes just now.
     * @param owners      whose a session is, as {@link #ownerOf} says it; 0 if it is anybody's, or {@link #UNDECIDED}.
     * @param authorizer  the state machine's check of commands and queries.
     * @param orders      gets a line for each order of an administrator.
     * @param refusals    gets a line for what was refused.
     */
    public RightsCheck(
        final RequestInbox next,
        final Supplier<Party> sender,
        final LongUnaryOperator owners,
        final Authorizer authorizer,
        final Consumer<String> orders,
        final Consumer<String> refusals)
    {
        this.owners = owners;
        this.authorizer = authorizer;
        this.next = next;
        this.sender = sender;
        this.orders = orders;
        this.refusals = refusals;
        refusalsOfSender = why -> refusals.accept("refused to " + sender.get() + ": " + why);
    }

    private boolean may(final Right right)
    {
        final Party party = sender.get();
        if (!party.may(right))
        {
            refusals.accept("refused to " + party + ": it has no right to " + right.word());
        }
        return party.may(right);
    }

    /** A number for the name of a party, the same on all members: 32 bits, and never 0. */
    public static long ownerOf(final Party party)
    {
        // FNV-1a: each command needs it, so it allocates nothing.
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < party.name().length(); i++)
        {
            hash = (hash ^ party.name().charAt(i)) * 0x100000001b3L;
        }
        return hash >>> Integer.SIZE | 1;
    }

    /**
     * Whether the sender may use a session: the log says whose it is. Numbers of sessions can be guessed, and the
     * answers to commands go to whoever has theirs.
     */
    private boolean owns(final long sessionId)
    {
        final long owner = owners.applyAsLong(sessionId);
        final boolean isOwn = owner == 0 || owner == ownerOf(sender.get());
        if (!isOwn && owner != UNDECIDED)
        {
            refusals.accept("refused to " + sender.get() + ": session " + sessionId + " is not its own");
        }
        return isOwn;
    }

    /** The log itself has the keys of all. */
    private boolean mayReadLog()
    {
        final Party party = sender.get();
        if (!party.prefix().isEmpty())
        {
            refusals.accept("refused to " + party + ": it may use keys with its prefix, and not read the log");
        }
        return party.prefix().isEmpty() && may(Right.READ);
    }

    /** What to do of a request; null if nothing. */
    private DirectBuffer allowed(final DirectBuffer request, final int offset, final int length)
    {
        final Party party = sender.get();
        return party.isMember() ? request :
            authorizer.authorize(callers.of(party), request, offset, length, refusalsOfSender);
    }

    private boolean mayAdminister(final String what)
    {
        final boolean may = may(Right.ADMINISTER);
        if (may)
        {
            orders.accept(what + ", asked for by " + sender.get());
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
        next.onConnect(connectionId, repliesStreamId, commandsStreamId, responseChannel, version);
    }

    @Override
    public void onDisconnect(final long connectionId)
    {
        next.onDisconnect(connectionId);
    }

    @Override
    public void onKeepAlive(final long connectionId, final long sessionId, final long ackedThrough)
    {
        // The connection is the sender's in any case.
        final boolean isOwn = owns(sessionId);
        next.onKeepAlive(connectionId, isOwn ? sessionId : 0, isOwn ? ackedThrough : 0);
    }

    @Override
    public void onOpenSession(final long connectionId, final long nonce)
    {
        if (may(Right.APPEND))
        {
            next.onOpenSession(connectionId, nonce);
        }
    }

    @Override
    public boolean onAppend(
        final long connectionId,
        final long sessionId,
        final long requestId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final DirectBuffer allowed = may(Right.APPEND) && owns(sessionId) ? allowed(buffer, offset, length) : null;
        final boolean isSame = allowed == buffer;
        return allowed == null || next.onAppend(connectionId, sessionId, requestId,
            allowed, isSame ? offset : 0, isSame ? length : allowed.capacity());
    }

    @Override
    public void onCloseSession(final long connectionId, final long sessionId)
    {
        if (may(Right.APPEND) && owns(sessionId))
        {
            next.onCloseSession(connectionId, sessionId);
        }
    }

    @Override
    public void onAskAnswers(final long connectionId, final long sessionId, final long requestId)
    {
        if (may(Right.APPEND) && owns(sessionId))
        {
            next.onAskAnswers(connectionId, sessionId, requestId);
        }
    }

    @Override
    public void onSubscribe(final long connectionId, final long subscriptionId, final long fromSequence)
    {
        if (mayReadLog())
        {
            next.onSubscribe(connectionId, subscriptionId, fromSequence);
        }
    }

    @Override
    public void onUnsubscribe(final long connectionId, final long subscriptionId)
    {
        next.onUnsubscribe(connectionId, subscriptionId);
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
        final DirectBuffer allowed = may(Right.READ) ? allowed(query, offset, length) : null;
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
        next.onAskStatus(connectionId, nonce);
    }

    @Override
    public void onAskPosition(final long connectionId, final long nonce, final String after)
    {
        if (mayReadLog())
        {
            next.onAskPosition(connectionId, nonce, after);
        }
    }

    @Override
    public void onSavePosition(
        final long connectionId, final long nonce, final String name, final long nextSequence)
    {
        if (nextSequence == 0 ? mayAdminister("subscription '" + name + "' removed") : mayReadLog())
        {
            next.onSavePosition(connectionId, nonce, name, nextSequence);
        }
    }

    @Override
    public void onTakeSnapshot(final long connectionId, final long nonce)
    {
        if (mayAdminister("snapshot"))
        {
            next.onTakeSnapshot(connectionId, nonce);
        }
    }

    @Override
    public void onAskBackup(
        final long connectionId, final long backupId, final long leastSlot, final long bytesPerSecond)
    {
        if (mayAdminister("backup"))
        {
            next.onAskBackup(connectionId, backupId, leastSlot, bytesPerSecond);
        }
    }

    @Override
    public void onChangeMember(final long connectionId, final long nonce, final MemberOrder order)
    {
        if (mayAdminister("change of members: " + order))
        {
            next.onChangeMember(connectionId, nonce, order);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.ReadMark;
import io.synod.protocol.MemberSet;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.BatchCursor;
import io.synod.transport.client.CommandsInbox;
import io.synod.transport.client.MemberState;
import io.synod.transport.client.Refusals;
import io.synod.transport.client.SubscriptionCredit;

/**
 * A client's subscription, which reads the log from one member. If that member is silent, lags or cannot read the
 * next command, the subscription continues at the same position on another member. Each Subscribe message starts a new
 * <i>attempt</i>, which has a new id. Single-threaded, with no sockets and no clock.
 */
public final class SubscriberCore extends MemberCore implements CommandsInbox
{
    /** How long members get to repair the next command before {@link #isDamaged} reports it. */
    private static final long REPAIR_WAIT_NS = 5_000_000_000L;

    /** Longer than one part of an entry takes on the narrowest link, and than a move to another member. */
    private static final long STALL_NS = 10_000_000_000L;
    private static final long NOT_WAITING = Long.MAX_VALUE;

    private final Truncations truncations;
    private final FeedWatch watch;
    private final CommandHandler handler;
    private final BatchCursor cursor = new BatchCursor();
    private final BatchAssembler assembler = new BatchAssembler(this::deliver);
    private final IdleTimer idle = new IdleTimer();

    /** Null for all commands. */
    private SubjectFilter filter;
    private long skipped;
    private long nextSequence;
    /** The last position after a command whose time is known. A skip has only the time of its last command. */
    private final ReadMark mark = new ReadMark();
    private int serving;
    private long subscriptionId;
    private boolean isSubscribed;
    private boolean isAccepted;
    /** Whether a part with the next command has arrived since the last {@link #work}. */
    private boolean hasAdvanced;
    /** Since when the next command is known to be decided, and nothing of it has arrived. */
    private long waitingSinceNs = NOT_WAITING;
    private int deliveriesLeft;
    /** Whether a part was declined since the last {@link #onTime}. A new attempt would only queue up behind it. */
    private boolean isBlocked;
    /** The {@link SubscriptionCredit} bytes used by the current attempt. The member stops at {@code byteLimit}. */
    private long spent;
    private long byteLimit;
    /** The lowest sequence that any member still has, if all members have truncated the next command; otherwise 0. */
    private long firstSequence;
    /** The members that have reported a damaged copy of the command {@link #damagedSequence}, and since when. */
    private long damagedAt;
    private long damagedSequence;
    private long damagedSinceNs;

    /** A member that still serves an earlier attempt, and must be sent an Unsubscribe message. */
    private int unwantedAt = Members.NOBODY;
    private long unwantedId;

    /** {@code fromSequence} is at least 1, and {@code preferred} is the member to ask first. */
    public SubscriberCore(
        final MemberLinks links,
        final ClientTimes times,
        final long fromSequence,
        final CommandHandler handler,
        final int preferred)
    {
        super(links, times);
        this.handler = handler;
        members.asReader();
        truncations = new Truncations(members, times.memberTimeoutNs());
        watch = new FeedWatch(links, times.memberTimeoutNs());
        nextSequence = fromSequence;
        mark.advance(fromSequence, LogPosition.UNKNOWN_TIME);
        serving = preferred;
    }

    /**
     * Sets the monotonic time, and the maximum number of commands to deliver until the next call. Call this before
     * passing members' messages to this inbox.
     */
    public void onTime(final long now, final int limit)
    {
        nowNs = now;
        deliveriesLeft = limit;
        isBlocked = false;
        members.onTime(now);
    }

    /** Delivers no more commands until the next {@link #onTime}. */
    public void pause()
    {
        deliveriesLeft = 0;
    }

    public int work()
    {
        if (isSubscribed && watch.takeArrivals(serving, nowNs))
        {
            members.onCommands(serving);
        }
        int workCount = members.work(0, 0);
        if (unwantedAt != Members.NOBODY && links.outbox(unwantedAt).sendUnsubscribe(unwantedId))
        {
            unwantedAt = Members.NOBODY;
            workCount++;
        }
        watchProgress();
        if (idle.poll(deliveries(), nowNs))
        {
            trim();
        }
        if (isSubscribed && isStale())
        {
            switchMember();
        }
        workCount += isSubscribed || isBlocked || isTruncated() || isReplaced() ? 0 : subscribe();
        return isSubscribed && SubscriptionCredit.appliesTo(links.isNamedLog(), filter) ?
            workCount + grantCredit() : workCount;
    }

    private void watchProgress()
    {
        final boolean isWaiting = !hasAdvanced && nextSequence <= members.decidedSequence();
        waitingSinceNs = isWaiting ? Math.min(waitingSinceNs, nowNs) : NOT_WAITING;
        hasAdvanced = false;
    }

    private int grantCredit()
    {
        final int window = links.creditWindow();
        if (spent + window - byteLimit < window / 4 ||
            !links.outbox(serving).sendCredit(subscriptionId, spent + window))
        {
            return 0;
        }
        byteLimit = spent + window;
        return 1;
    }

    /**
     * Whether a new cluster at the same addresses has replaced the old one. This ends the subscription, because the new
     * log may diverge from the old.
     */
    public boolean isReplaced()
    {
        return members.wasReplaced();
    }

    /** False while the subscription is looking for a member to read from. */
    public boolean isServed()
    {
        return isSubscribed || isBlocked;
    }

    /** Whether a member has shown that retention had not deleted the first command of this subscription. */
    public boolean isAccepted()
    {
        return isAccepted;
    }

    /**
     * Whether the next command has been decided for some time, and no part of it has arrived from any member. An
     * application that is slow to take commands does not cause that.
     */
    public boolean isStalled()
    {
        return waitingSinceNs != NOT_WAITING && nowNs - waitingSinceNs >= STALL_NS;
    }

    /** Whether the next command is truncated on all members that serve this client, which ends the subscription. */
    public boolean isTruncated()
    {
        return firstSequence != 0;
    }

    /** The lowest sequence that any member still has, if {@link #isTruncated}. */
    public long firstSequence()
    {
        return firstSequence;
    }

    /**
     * Whether the next command has been damaged or truncated for some time on all members that serve this client. The
     * subscription keeps trying, because a member with an intact copy may return.
     */
    public boolean isDamaged()
    {
        return damagedAt != MemberSet.EMPTY && damagedSequence == nextSequence &&
            nowNs - damagedSinceNs >= REPAIR_WAIT_NS &&
            members.nextServing(Members.NOBODY, MemberSet.EMPTY) != Members.NOBODY &&
            members.nextServing(Members.NOBODY, damagedAt | truncations.membersWithout(nextSequence) |
            members.behind(nextSequence)) == Members.NOBODY;
    }

    private void onDamaged(final int memberId)
    {
        if (damagedSequence != nextSequence)
        {
            damagedSequence = nextSequence;
            damagedSinceNs = nowNs;
            damagedAt = MemberSet.EMPTY;
        }
        damagedAt = MemberSet.with(damagedAt, memberId);
    }

    private boolean isStale()
    {
        return !members.isServing(serving) || watch.isSilent(serving, nowNs) || watch.isBehind(serving, nowNs);
    }

    private void switchMember()
    {
        isSubscribed = false;
        serving = members.nextServing(serving, truncations.membersWithout(nextSequence));
    }

    private int subscribe()
    {
        if (serving == Members.NOBODY || !members.isServing(serving))
        {
            serving = members.nextServing(serving, truncations.membersWithout(nextSequence));
        }
        if (serving == Members.NOBODY)
        {
            firstSequence = truncations.firstSequence(nextSequence, nowNs);
            return 0;
        }
        if (filter != null ?
            !links.outbox(serving).sendSubscribeFiltered(subscriptionId + 1, nextSequence, filter) :
            !links.outbox(serving).sendSubscribe(subscriptionId + 1, nextSequence))
        {
            return 0;
        }
        // A new id for each attempt, so that commands sent for an earlier one are recognised.
        subscriptionId++;
        isSubscribed = true;
        spent = 0;
        byteLimit = SubscriptionCredit.INITIAL;
        watch.onSubscribe(serving, nowNs);
        return 1;
    }

    /** Asks the member to stop sending. Unlike a Disconnect message, this one does not wait behind commands. */
    public void unsubscribe()
    {
        if (isSubscribed)
        {
            isSubscribed = false;
            links.outbox(serving).sendUnsubscribe(subscriptionId);
        }
    }

    /**
     * This happens only with a member of 1.1.0, which ignores credit on the main log. Stops that member, until the
     * application has taken the frames before the gap.
     */
    @Override
    public void onOverflow()
    {
        unsubscribe();
    }

    /** Frees the memory of long commands, unless one is still being received or delivered. Not for a handler. */
    public void trim()
    {
        cursor.clear();
        if (!isSubscribed || !assembler.isNeededFor(nextSequence))
        {
            assembler.trim();
        }
    }

    public long nextSequence()
    {
        return nextSequence;
    }

    public ReadMark mark()
    {
        return mark;
    }

    /** Delivers only the commands that pass a filter, which may be null. Call this before all else. */
    public void filter(final SubjectFilter newFilter)
    {
        filter = newFilter;
    }

    /** A number that grows by one with each command that was delivered. */
    public long deliveries()
    {
        return nextSequence - skipped;
    }

    /**
     * Takes the next commands from any attempt, because decided commands are the same on all members. What is on its
     * way when an attempt ends delays the next attempt, so discarding it could prevent all progress on a narrow link.
     */
    @Override
    public boolean onCommands(final int memberId, final long subscription, final CommandsPart part)
    {
        if (isReplaced() || isTruncated())
        {
            return true;
        }
        final boolean isWanted = checkWanted(memberId, subscription);
        if (memberId == serving)
        {
            watch.onFed(nowNs);
        }
        members.onCommands(memberId);
        isAccepted = true;
        damagedAt = isWanted ? MemberSet.without(damagedAt, memberId) : damagedAt;
        if (!isDelivered(part) && !tryContinue(memberId, part, isWanted))
        {
            // If commands of the current attempt were lost in transit, subscribe again from the next one.
            isSubscribed &= !isWanted;
            return true;
        }
        final boolean isTaken = isDelivered(part) || take(part);
        spent += isTaken && isWanted ? SubscriptionCredit.costOf(part.length()) : 0;
        isBlocked = !isTaken;
        return isTaken;
    }

    /** Whether a message belongs to the current attempt. If not, schedules an Unsubscribe for its attempt. */
    private boolean checkWanted(final int memberId, final long subscription)
    {
        final boolean isNow = memberId == serving && subscription == subscriptionId;
        if (!isNow)
        {
            unwantedAt = memberId;
            unwantedId = subscription;
        }
        return isNow && isSubscribed;
    }

    private boolean isDelivered(final CommandsPart part)
    {
        return nextSequence >= part.firstSequence() + part.commandCount();
    }

    /** Prepares to take a part. Returns false if commands before it are missing, or earlier parts of its batch. */
    private boolean tryContinue(final int memberId, final CommandsPart part, final boolean isWanted)
    {
        if (part.firstSequence() > nextSequence)
        {
            return false;
        }
        // Only the stored bytes are certain to be the same on all members, whatever their releases.
        final int source = filter == null ? Members.NOBODY : memberId;
        if (isWhole(part) || assembler.continuesWith(source, part))
        {
            return true;
        }
        // An earlier attempt must not displace the batch that the current one is sending.
        if (part.partOffset() > 0 || !isWanted && isSubscribed && assembler.isNeededFor(nextSequence))
        {
            return false;
        }
        assembler.begin(source, part);
        return true;
    }

    private static boolean isWhole(final CommandsPart part)
    {
        return part.totalLength() == part.length();
    }

    private boolean take(final CommandsPart part)
    {
        hasAdvanced = true;
        return !isWhole(part) ? assembler.add(part) : deliver(part.buffer(), part.offset(), part.length(),
            part.firstSequence(), part.firstSequence() + part.commandCount(), part.timeNs());
    }

    /** The position advances only while commands may be delivered, and so only in the application's polls. */
    private boolean deliver(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long first,
        final long sequenceLimit,
        final long timeNs)
    {
        cursor.wrap(buffer, offset, length, first).select(filter, nextSequence);
        while (deliveriesLeft > 0 && nextSequence < sequenceLimit)
        {
            final boolean isMatch = cursor.nextSelected();
            final long next = isMatch ? cursor.sequence() : sequenceLimit;
            skipped += next - nextSequence;
            nextSequence = next;
            if (isMatch)
            {
                cursor.handTo(handler, timeNs);
                nextSequence++;
                deliveriesLeft--;
            }
            // A member of 1.1.0 sends skips without a time.
            if (isMatch || timeNs != LogPosition.UNKNOWN_TIME)
            {
                mark.advance(nextSequence, timeNs);
            }
        }
        return nextSequence >= sequenceLimit;
    }

    @Override
    public void onFeedState(
        final int memberId, final long subscription, final long next, final int refusal)
    {
        if (checkWanted(memberId, subscription))
        {
            watch.onFeedState(members.decidedSequence() >= nextSequence, nowNs);
            if (refusal == Refusals.TRUNCATED)
            {
                truncations.onTruncated(memberId, next, nowNs);
            }
            if (refusal == Refusals.DAMAGED)
            {
                onDamaged(memberId);
            }
            else if (refusal == Refusals.NONE)
            {
                isAccepted = true;
                damagedAt = MemberSet.without(damagedAt, memberId);
            }
            if (refusal != Refusals.NONE || next > nextSequence)
            {
                switchMember();
            }
        }
    }

    @Override
    public void onMemberState(final int memberId, final MemberState state)
    {
        members.checkReplaced(state);
        members.onMemberState(memberId, state);
    }
}

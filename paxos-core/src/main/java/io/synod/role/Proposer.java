// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.port.Journal;
import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.CommandList;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.protocol.Slot;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.protocol.TaggedCommand;
import io.synod.protocol.Verify;
import io.synod.quorum.CurrentMembership;
import io.synod.session.ProducerTable;
import io.synod.session.SessionTable;

/**
 * Creates a leader's entries: numbers the commands, and writes each batch in place at the journal's tail. A session
 * table deduplicates requests. The table covers the leader's whole <em>chain</em> (all slots that it has proposed,
 * decided or not), because a client may retry before its first attempt is decided. Each {@code make} method returns an
 * entry, or null if the journal is full. The journal adds the entry's checksum later.
 */
public final class Proposer
{
    private static final DirectBuffer NO_PRODUCER = new UnsafeBuffer(new byte[0]);

    private final Journal journal;
    private final Limits limits;
    private final CurrentMembership membership;
    private final SessionTable chainSessions;
    private final Entry entry = new Entry();

    private long ballot = Ballot.NONE;
    private long nextSequence;
    private long lastTimeNs;
    private boolean isOpen;
    private int substitution;
    private int bodyOffset;
    private int bodyLength;
    private int bodyLimit;
    private int commandCount;
    private long batchTimeNs;
    private long membershipSlot;

    public Proposer(final Journal journal, final Limits limits, final CurrentMembership membership)
    {
        this.journal = journal;
        this.limits = limits;
        this.membership = membership;
        this.chainSessions = journal.isSmall() ?
            SessionTable.growing(limits.maxSessions(), limits.rememberedRequests()) :
            new SessionTable(limits.maxSessions(), limits.rememberedRequests());
    }

    /** Starts leading from the decided state. Then call {@link #onRecovered} for each recovered slot, in order. */
    public void start(final long newBallot, final SessionTable decidedSessions, final Learner learner)
    {
        ballot = newBallot;
        isOpen = false;
        membershipSlot = Slot.NONE;
        chainSessions.copyFrom(decidedSessions);
        nextSequence = learner.nextSequence();
        lastTimeNs = learner.lastTimeNs();
    }

    /** Adds the next recovered slot, which the journal must have at this ballot. Returns the length of its body. */
    public int onRecovered(final long slot)
    {
        Verify.that(journal.read(slot, entry), "a recovered slot is held by the leader", slot, ballot);
        Verify.that(entry.ballot() == ballot, "a recovered slot is at the leader's ballot", entry.ballot(), ballot);
        Verify.that(
            entry.firstSequence() == nextSequence,
            "a chain's sequences are dense",
            entry.firstSequence(),
            nextSequence);
        if (entry.kind() == EntryKind.MEMBERSHIP)
        {
            membershipSlot = slot;
        }
        chainSessions.onEntry(entry);
        nextSequence = entry.nextSequence();
        lastTimeNs = Math.max(lastTimeNs, entry.timeNs());
        return entry.length();
    }

    /**
     * Adds a command to the open batch, opening one if necessary. A duplicate request is not added again. Returns the
     * command's sequence, or a {@link Proposal} code.
     */
    public long offer(
        final long sessionId,
        final long requestId,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long timeNs)
    {
        final long known = chainSessions.lookUp(sessionId, requestId);
        if (known != 0)
        {
            return known;
        }
        if (!isOpen && !open(BatchDescriptor.alignedLength(length), timeNs))
        {
            return Proposal.JOURNAL_FULL;
        }
        put(sessionId, requestId, buffer, offset, length);
        number(sessionId, requestId, 1);
        return nextSequence + commandCount - 1;
    }

    /**
     * Adds the commands of a {@link CommandList} to the open batch, opening one if necessary. The commands must fit the
     * batch, and must not be retries. Returns the last command's sequence, or {@link Proposal#JOURNAL_FULL}.
     */
    public long offerAll(
        final long sessionId,
        final long firstRequestId,
        final DirectBuffer list,
        final int offset,
        final int length,
        final long timeNs)
    {
        if (!isOpen && !open((int)CommandList.batchLength(list, offset, length), timeNs))
        {
            return Proposal.JOURNAL_FULL;
        }
        add(sessionId, firstRequestId, list, offset, length, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
        return nextSequence + commandCount - 1;
    }

    /** As {@link #offerAll}, in a new packed batch, which the caller must close before it adds anything else. */
    public long offerPacked(
        final long sessionId,
        final long firstRequestId,
        final DirectBuffer list,
        final int offset,
        final int length,
        final long timeNs)
    {
        if (!open((int)CommandList.packedLength(list, offset, length), timeNs))
        {
            return Proposal.JOURNAL_FULL;
        }
        int count = 0;
        int at = offset;
        while (at < offset + length)
        {
            final int header = bodyOffset + bodyLength;
            final int sharing = CommandList.sharingAt(list, at, offset + length);
            put(sessionId, firstRequestId + count, list, at + CommandList.HEAD_LENGTH, CommandList.lengthAt(list, at));
            BatchDescriptor.putCommandsAt(journal.bodyBuffer(), header, sharing);
            at += CommandList.lengthAt(list, at) + CommandList.HEAD_LENGTH * sharing;
            count += sharing;
        }
        BatchDescriptor.markPacked(journal.bodyBuffer(), bodyOffset);
        number(sessionId, firstRequestId, count);
        return lastSequence();
    }

    /**
     * As {@link #offerAll}, for {@link TaggedCommand}s that take at most {@code bytes}. It ignores their conditions.
     */
    public long offerTagged(
        final long sessionId,
        final long firstRequestId,
        final DirectBuffer list,
        final int offset,
        final int length,
        final int bytes,
        final long timeNs)
    {
        if (!isOpen && !open(bytes, timeNs))
        {
            return Proposal.JOURNAL_FULL;
        }
        int count = 0;
        int end = offset;
        while (end < offset + length)
        {
            final int from = end + CommandList.HEAD_LENGTH;
            final int at = bodyOffset + bodyLength;
            end = from + CommandList.lengthAt(list, end);
            put(sessionId, firstRequestId + count++, list, from, end - TaggedCommand.trailerLength(list, end) - from);
            if (TaggedCommand.subjectLength(list, end) > 0)
            {
                BatchDescriptor.splitSubject(
                    journal.bodyBuffer(), bodyOffset, at, TaggedCommand.subjectLength(list, end));
            }
        }
        number(sessionId, firstRequestId, count);
        return lastSequence();
    }

    /** The sequence of the chain's last command, including the open batch; 0 if there is none. */
    public long lastSequence()
    {
        return nextSequence - 1 + (isOpen ? commandCount : 0);
    }

    /**
     * Adds the first commands of a {@link CommandList} to the open batch, if they are the session's next requests.
     * Stops at a command that is too long, or that would make the batch longer than {@code maxLength} bytes or its own
     * limit. Returns their number.
     */
    public int extend(
        final long sessionId,
        final long firstRequestId,
        final DirectBuffer list,
        final int offset,
        final int length,
        final int maxCount,
        final long maxLength)
    {
        return !isOpen || chainSessions.lookUp(sessionId, firstRequestId) != 0 ? 0 : add(sessionId, firstRequestId,
            list, offset, length, maxCount, limits.maxCommandLength(), (int)Math.min(bodyLimit, maxLength));
    }

    private int add(
        final long sessionId,
        final long firstRequestId,
        final DirectBuffer list,
        final int offset,
        final int length,
        final int maxCount,
        final int maxCommandLength,
        final int maxBodyLength)
    {
        int count = 0;
        for (int at = offset; at < offset + length && count < maxCount; count++)
        {
            final int commandLength = CommandList.lengthAt(list, at);
            if (commandLength > maxCommandLength ||
                BatchDescriptor.alignedLength(commandLength) > maxBodyLength - bodyLength)
            {
                break;
            }
            put(sessionId, firstRequestId + count, list, at + CommandList.HEAD_LENGTH, commandLength);
            at += CommandList.HEAD_LENGTH + commandLength;
        }
        if (count > 0)
        {
            number(sessionId, firstRequestId, count);
        }
        return count;
    }

    private void put(
        final long sessionId, final long requestId, final DirectBuffer buffer, final int offset, final int length)
    {
        final MutableDirectBuffer body = journal.bodyBuffer();
        final int at = bodyOffset + bodyLength;
        BatchDescriptor.putHeader(body, at, sessionId, requestId, length);
        body.putBytes(at + BatchDescriptor.HEADER_LENGTH, buffer, offset, length);
        if (substitution != 0)
        {
            BatchDescriptor.putSubstitution(body, at, substitution);
        }
        bodyLength += BatchDescriptor.alignedLength(length);
    }

    /** Gives the next sequences to commands that were just put into the batch. */
    private void number(final long sessionId, final long firstRequestId, final int count)
    {
        final long outcome = Rejection.ofSubstitute(substitution, nextSequence + commandCount);
        chainSessions.onCommands(sessionId, firstRequestId, outcome, count, batchTimeNs);
        commandCount += count;
    }

    /** Sets the {@link BatchDescriptor#substitution} of the commands that are added from now on. */
    public void substituteFor(final int cause)
    {
        substitution = cause;
    }

    /** Looks a request up in the chain, as {@link SessionTable#lookUp} does. */
    public long lookUp(final long sessionId, final long requestId)
    {
        return chainSessions.lookUp(sessionId, requestId);
    }

    /** As {@link SessionTable#retains}, for the chain. */
    public boolean retains(final long sessionId, final long requestId, final int count)
    {
        return chainSessions.retains(sessionId, requestId, count);
    }

    public boolean isSessionOpen(final long sessionId)
    {
        return chainSessions.isOpen(sessionId);
    }

    public ProducerTable producers()
    {
        return chainSessions.producers();
    }

    /** Returns the time that the next entry would get, given the current replicated time. */
    public long entryTimeNs(final long timeNs)
    {
        return Math.max(lastTimeNs, timeNs);
    }

    public boolean isSessionTableFull()
    {
        return chainSessions.isFull();
    }

    public boolean isOpen()
    {
        return isOpen;
    }

    /** Whether a command still fits the open batch; true if none is open. */
    public boolean fits(final int length)
    {
        return hasCapacity(BatchDescriptor.alignedLength(length));
    }

    /** Whether the open batch has this many bytes left; true if none is open. */
    public boolean hasCapacity(final int bytes)
    {
        return !isOpen || bodyLength + bytes <= bodyLimit;
    }

    public int openLength()
    {
        return isOpen ? bodyLength : 0;
    }

    /** Ends the leadership. An open batch is dropped: it was never proposed. */
    public void stop()
    {
        isOpen = false;
    }

    /** Closes the open batch and returns its entry. The journal adds the checksum. */
    public Entry closeBatch(final long slot)
    {
        isOpen = false;
        fill(slot, EntryKind.BATCH, batchTimeNs, commandCount).body(journal.bodyBuffer(), bodyOffset, bodyLength);
        nextSequence += commandCount;
        return entry;
    }

    /**
     * Creates an entry without a body: {@link EntryKind#NO_OP}, {@link EntryKind#SESSION_OPEN} or
     * {@link EntryKind#RESTORED}.
     */
    public Entry makeEmpty(final long slot, final byte kind, final long timeNs)
    {
        if (journal.openBody(0) == Journal.NO_SPACE)
        {
            return null;
        }
        chainSessions.onEntry(make(slot, kind, timeNs).noBody());
        return entry;
    }

    /** Like {@link #makeEmpty}, for a ballot's first new entry, which may use the journal's reserve. */
    public Entry makeFirst(final long slot, final byte kind, final long timeNs)
    {
        if (journal.openBodyInReserve(0) == Journal.NO_SPACE)
        {
            return null;
        }
        chainSessions.onEntry(make(slot, kind, timeNs).noBody());
        return entry;
    }

    /** For the owner's meaning, see {@link SessionTable#ownerOf}. */
    public Entry makeOpen(final long slot, final long owner, final long timeNs)
    {
        if (owner == 0)
        {
            return makeEmpty(slot, EntryKind.SESSION_OPEN, timeNs);
        }
        return makeOpen(slot, owner, NO_PRODUCER, timeNs);
    }

    /**
     * Creates an entry that opens a session for a producer, whose state is given as a {@link
     * io.synod.protocol.ProducerDescriptor}.
     */
    public Entry makeOpen(final long slot, final long owner, final DirectBuffer producer, final long timeNs)
    {
        final int length = BatchDescriptor.OPEN_LENGTH + producer.capacity();
        final int offset = journal.openBody(length);
        if (offset == Journal.NO_SPACE)
        {
            return null;
        }
        journal.bodyBuffer().putLong(offset, owner, ByteOrder.LITTLE_ENDIAN);
        journal.bodyBuffer().putBytes(offset + BatchDescriptor.OPEN_LENGTH, producer, 0, producer.capacity());
        chainSessions.onEntry(make(slot, EntryKind.SESSION_OPEN, timeNs).body(journal.bodyBuffer(), offset, length));
        return entry;
    }

    /** The reason is {@link BatchDescriptor#CLOSED} or {@link BatchDescriptor#EXPIRED}. */
    public Entry makeClose(final long slot, final long sessionId, final int reason, final long timeNs)
    {
        final int offset = journal.openBody(BatchDescriptor.CLOSE_LENGTH);
        if (offset == Journal.NO_SPACE)
        {
            return null;
        }
        BatchDescriptor.putClose(journal.bodyBuffer(), offset, sessionId, reason);
        make(slot, EntryKind.SESSION_CLOSE, timeNs).body(journal.bodyBuffer(), offset, BatchDescriptor.CLOSE_LENGTH);
        chainSessions.onEntry(entry);
        return entry;
    }

    /** Creates an entry that uses up a session's next requests, and gives them a {@link Rejection}. */
    public Entry makeRejection(
        final long slot,
        final long sessionId,
        final long firstRequestId,
        final int count,
        final long rejection,
        final long timeNs)
    {
        final int at = journal.openBody(Rejection.BODY_LENGTH);
        if (at == Journal.NO_SPACE)
        {
            return null;
        }
        Rejection.put(journal.bodyBuffer(), at, sessionId, firstRequestId, count, rejection);
        make(slot, EntryKind.REJECTION, timeNs).body(journal.bodyBuffer(), at, Rejection.BODY_LENGTH);
        chainSessions.onEntry(entry);
        return entry;
    }

    /** Creates an entry that saves the next sequence that a named subscription needs; 0 removes the subscription. */
    public Entry makeSubscription(
        final long slot,
        final long neededSequence,
        final DirectBuffer name,
        final int nameOffset,
        final int nameLength,
        final long timeNs)
    {
        final int length = SubscriptionDescriptor.alignedLength(nameLength);
        final int offset = journal.openBody(length);
        if (offset == Journal.NO_SPACE)
        {
            return null;
        }
        SubscriptionDescriptor.put(journal.bodyBuffer(), offset, neededSequence, name, nameOffset, nameLength);
        return make(slot, EntryKind.SUBSCRIPTION, timeNs).body(journal.bodyBuffer(), offset, length);
    }

    /** Creates an entry that replaces the membership with a {@link io.synod.protocol.MembershipDescriptor}. */
    public Entry makeMembership(
        final long slot, final DirectBuffer buffer, final int offset, final int length, final long timeNs)
    {
        final int at = journal.openBodyInReserve(length);
        if (at == Journal.NO_SPACE)
        {
            return null;
        }
        journal.bodyBuffer().putBytes(at, buffer, offset, length);
        membershipSlot = slot;
        return make(slot, EntryKind.MEMBERSHIP, timeNs).body(journal.bodyBuffer(), at, length);
    }

    /** Creates an entry that activates a version, given as a {@link io.synod.protocol.VersionDescriptor}. */
    public Entry makeVersion(final long slot, final DirectBuffer body, final long timeNs)
    {
        final int at = journal.openBody(body.capacity());
        if (at == Journal.NO_SPACE)
        {
            return null;
        }
        journal.bodyBuffer().putBytes(at, body, 0, body.capacity());
        chainSessions.onEntry(make(slot, EntryKind.VERSION, timeNs).body(journal.bodyBuffer(), at, body.capacity()));
        return entry;
    }

    /**
     * The slot of the last membership entry in this chain, or {@link Slot#NONE}. Nothing is proposed after it until it
     * is decided, because the new membership decides the later slots.
     */
    public long membershipSlot()
    {
        return membershipSlot;
    }

    /** The sequence of the first command after the chain, at least 1. Valid only while no batch is open. */
    public long nextSequence()
    {
        return nextSequence;
    }

    private boolean open(final int firstBytes, final long timeNs)
    {
        bodyLimit = journal.batchLength(firstBytes, Math.max(firstBytes, limits.maxBatchLength()));
        final int offset = journal.openBody(bodyLimit);
        if (offset == Journal.NO_SPACE)
        {
            return false;
        }
        bodyOffset = offset;
        bodyLength = 0;
        commandCount = 0;
        lastTimeNs = Math.max(lastTimeNs, timeNs);
        batchTimeNs = lastTimeNs;
        isOpen = true;
        return true;
    }

    /** Fills in all but the body of an entry without commands. */
    private Entry make(final long slot, final byte kind, final long timeNs)
    {
        lastTimeNs = Math.max(lastTimeNs, timeNs);
        return fill(slot, kind, lastTimeNs, 0);
    }

    private Entry fill(final long slot, final byte kind, final long timeNs, final int count)
    {
        return entry.slot(slot)
            .ballot(ballot)
            .originBallot(ballot)
            .kind(kind)
            .epoch(membership.epoch())
            .firstSequence(nextSequence)
            .commandCount(count)
            .timeNs(timeNs);
    }
}

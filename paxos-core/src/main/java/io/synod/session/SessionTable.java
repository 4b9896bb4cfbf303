// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.Arrays;

import org.agrona.DirectBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.protocol.Verify;

/**
 * The deduplication table: for each open session, its last request id in the log and the sequences of its recent
 * requests (Ongaro, "Consensus: Bridging Theory and Practice", 6.3). It is an open-addressing hash table keyed by
 * session id. Each session keeps its sequences in {@link SequenceRuns}, which are allocated only when the session
 * opens, because most members have few sessions.
 */
public final class SessionTable
{
    private static final long FREE = 0;
    private static final int NOT_FOUND = -1;
    private static final int SMALL_CAPACITY = 4;
    private static final int SMALL_RING_LENGTH = 4;

    private final int maxSessions;
    private final int rememberedRequests;
    private final int firstRingLength;
    private final ProducerTable producers = new ProducerTable();
    private final ExpiredSessions expired;
    private int mask;
    private long[] ids;
    private long[] lastTimesNs;
    /** The owner of each session, as in {@link BatchDescriptor#owner}. */
    private long[] owners;
    /** The requests of each open session; null in a free bucket. */
    private SequenceRuns[] sequences;
    private int openSessions;
    private int lastFound;

    /** The incremental copy for a snapshot that is in progress; null if there is none. */
    private SessionsCopy copy;

    /**
     * Creates an empty table. {@code maxSessions} must be at least 1. The table keeps the sequences of at least each
     * session's last {@code rememberedRequests} requests; that number must be a power of two.
     */
    public SessionTable(final int maxSessions, final int rememberedRequests)
    {
        this(maxSessions, rememberedRequests, Integer.highestOneBit(maxSessions) * 4, rememberedRequests);
    }

    private SessionTable(
        final int maxSessions, final int rememberedRequests, final int capacity, final int firstRingLength)
    {
        this.maxSessions = maxSessions;
        this.rememberedRequests = rememberedRequests;
        this.firstRingLength = firstRingLength;
        expired = new ExpiredSessions(maxSessions);
        allocate(capacity);
    }

    /** Creates an empty table that grows as sessions open. Each session's ring grows with its requests. */
    public static SessionTable growing(final int maxSessions, final int rememberedRequests)
    {
        return new SessionTable(
            maxSessions, rememberedRequests, SMALL_CAPACITY, Math.min(SMALL_RING_LENGTH, rememberedRequests));
    }

    private void allocate(final int capacity)
    {
        this.mask = capacity - 1;
        this.ids = new long[capacity];
        this.lastTimesNs = new long[capacity];
        this.owners = new long[capacity];
        this.sequences = new SequenceRuns[capacity];
    }

    public int openSessions()
    {
        return openSessions;
    }

    /** The named producers, each of which spans a series of sessions. Read-only. */
    public ProducerTable producers()
    {
        return producers;
    }

    public ExpiredSessions expired()
    {
        return expired;
    }

    public boolean isFull()
    {
        return openSessions >= maxSessions;
    }

    public boolean isOpen(final long sessionId)
    {
        return find(sessionId) != NOT_FOUND;
    }

    /** The number of buckets, for iterating over all sessions. It exceeds the number of open sessions. */
    public int capacity()
    {
        return ids.length;
    }

    /** The id of the session in a bucket below {@link #capacity}; 0 if the bucket is free. */
    public long sessionIdAt(final int bucket)
    {
        return ids[bucket];
    }

    /** A session's next request id, which starts at 1; or {@link Proposal#SESSION_UNKNOWN}. */
    public long expectedRequestId(final long sessionId)
    {
        final int i = find(sessionId);
        return i == NOT_FOUND ? Proposal.SESSION_UNKNOWN : lastRequestIdAt(i) + 1;
    }

    /**
     * The replicated time of the last request of a session, or of its opening, in nanoseconds since 1970; or
     * {@link Proposal#SESSION_UNKNOWN}.
     */
    public long lastTimeNs(final long sessionId)
    {
        final int i = find(sessionId);
        return i == NOT_FOUND ? Proposal.SESSION_UNKNOWN : lastTimesNs[i];
    }

    /** Returns a session's owner; 0 if it has none, or is neither open nor among the {@link #expired} ones. */
    public long ownerOf(final long sessionId)
    {
        final int i = find(sessionId);
        return i == NOT_FOUND ? expired.ownerOf(sessionId) : owners[i];
    }

    /**
     * Returns a request's sequence if the request is in the log, and 0 if it is the session's next request and may be
     * appended. Otherwise returns {@link Proposal#SESSION_UNKNOWN}, {@link Proposal#REQUEST_GAP} or {@link
     * Proposal#REQUEST_FORGOTTEN}.
     */
    public long lookUp(final long sessionId, final long requestId)
    {
        final int i = find(sessionId);
        if (i == NOT_FOUND)
        {
            return Proposal.SESSION_UNKNOWN;
        }
        final long last = lastRequestIdAt(i);
        if (requestId == last + 1)
        {
            return 0;
        }
        if (requestId > last || requestId < 1)
        {
            return Proposal.REQUEST_GAP;
        }
        final long sequence = sequenceAt(i, requestId);
        return sequence > 0 ? sequence : Proposal.REQUEST_FORGOTTEN;
    }

    /** For a request whose sequence {@link #lookUp} knows: how many from it on have consecutive sequences. */
    public long restOfRun(final long sessionId, final long requestId)
    {
        return sequences[find(sessionId)].restOfRun(requestId);
    }

    /** Whether a session can add {@code count} requests without forgetting any from {@code requestId} on. */
    public boolean retains(final long sessionId, final long requestId, final int count)
    {
        final int i = find(sessionId);
        return i == NOT_FOUND || sequences[i].retains(requestId, count);
    }

    public void onCommand(final long sessionId, final long requestId, final long sequence, final long timeNs)
    {
        onCommands(sessionId, requestId, sequence, 1, timeNs);
    }

    /**
     * Records requests that are now in the log, with consecutive ids and sequences. The first must directly follow the
     * session's last request, or the log would contain a duplicate or a gap.
     */
    public void onCommands(
        final long sessionId, final long requestId, final long sequence, final int count, final long timeNs)
    {
        final int i = find(sessionId);
        Verify.that(i != NOT_FOUND, "a command in the log belongs to an open session", sessionId, requestId);
        Verify.that(
            requestId == lastRequestIdAt(i) + 1, "each request is in the log once, in order", sessionId, requestId);
        beforeChange(i);
        lastTimesNs[i] = timeNs;
        for (int done = 0; done < count;)
        {
            // A producer saves its sequences whenever the request ids have gone once around the ring.
            final int untilLap = rememberedRequests - (int)(lastRequestIdAt(i) & rememberedRequests - 1);
            final int added = Math.min(count - done, untilLap);
            sequences[i].add(sequence + done, added);
            done += added;
            if (added == untilLap)
            {
                producers.saveSequences(this, i);
            }
        }
    }

    /** Applies the next log entry: its commands, or the session that it opens or closes. */
    public void onEntry(final Entry entry)
    {
        switch (entry.kind())
        {
            case EntryKind.BATCH -> onBatch(entry);
            case EntryKind.SESSION_OPEN -> onOpen(entry);
            case EntryKind.REJECTION -> onRejection(entry.buffer(), entry.offset(), entry.timeNs());
            case EntryKind.SESSION_CLOSE -> onClose(entry);
            default ->
            {
                // Nothing else to do.
            }
        }
    }

    /** Copies another table that was constructed with the same arguments. A copy keeps no {@link #expired} sessions. */
    public void copyFrom(final SessionTable other)
    {
        expired.disable();
        if (ids.length != other.ids.length)
        {
            allocate(other.ids.length);
        }
        System.arraycopy(other.ids, 0, ids, 0, ids.length);
        System.arraycopy(other.lastTimesNs, 0, lastTimesNs, 0, lastTimesNs.length);
        System.arraycopy(other.owners, 0, owners, 0, owners.length);
        for (int i = 0; i < sequences.length; i++)
        {
            sequences[i] = other.sequences[i] == null ? null : new SequenceRuns(other.sequences[i]);
        }
        openSessions = other.openSessions;
        lastFound = other.lastFound;
        producers.copyFrom(other.producers);
    }

    /**
     * Starts an incremental copy of the currently open sessions for a snapshot, and abandons any earlier copy. The
     * copy's steps must run on this table's thread.
     */
    public SessionsCopy startCopy()
    {
        copy = new SessionsCopy(this);
        return copy;
    }

    /** Ends the copy that {@link #startCopy} began, so that it is no longer notified of changes. */
    public void endCopy()
    {
        copy = null;
    }

    /** Replaces all sessions with those of a complete {@link SessionsCopy}, which may come from another member. */
    public void load(final DirectBuffer from)
    {
        Arrays.fill(ids, FREE);
        Arrays.fill(sequences, null);
        openSessions = 0;
        lastFound = 0;
        copy = null;
        producers.clear();
        SessionsCopy.load(from, this);
    }

    /** Opens a session from a snapshot, and returns its runs for the caller to fill. */
    SequenceRuns restore(final long sessionId, final long timeNs, final long owner)
    {
        final int i = open(sessionId, timeNs, owner);
        return sequences[i];
    }

    SequenceRuns runsAt(final int i)
    {
        return sequences[i];
    }

    long lastRequestIdAt(final int i)
    {
        return sequences[i].lastRequestId();
    }

    long lastTimeNsAt(final int i)
    {
        return lastTimesNs[i];
    }

    long ownerAt(final int i)
    {
        return owners[i];
    }

    /** The number of sequences that the session in a bucket retains even if they form no runs. */
    int rememberedAt(final int i)
    {
        return (int)Math.min(lastRequestIdAt(i), rememberedRequests);
    }

    long sequenceAt(final int i, final long requestId)
    {
        return sequences[i].sequenceOf(requestId);
    }

    private void beforeChange(final int i)
    {
        if (copy != null)
        {
            copy.beforeChange(i);
        }
    }

    /** A hash of the table, to compare members at the same slot. */
    public long digest()
    {
        long digest = openSessions + producers.digest();
        for (int i = 0; i < ids.length; i++)
        {
            if (ids[i] != FREE)
            {
                // Use a sum, which ignores order, because the same session can be in different buckets on two members.
                digest += mix(ids[i] * 31 + mix(lastRequestIdAt(i) * 31 + mix(lastTimesNs[i] + owners[i])));
            }
        }
        return digest;
    }

    private void onBatch(final Entry entry)
    {
        final DirectBuffer body = entry.buffer();
        int at = entry.offset();
        for (int done = 0; done < entry.commandCount();)
        {
            final long sessionId = BatchDescriptor.sessionId(body, at);
            final long requestId = BatchDescriptor.requestId(body, at);
            final int cause = BatchDescriptor.substitution(body, at);
            int count = 0;
            do
            {
                count += BatchDescriptor.commandsAt(body, at);
                at += BatchDescriptor.storedLength(body, at);
            }
            while (done + count < entry.commandCount() && BatchDescriptor.sessionId(body, at) == sessionId &&
                BatchDescriptor.requestId(body, at) == requestId + count &&
                BatchDescriptor.substitution(body, at) == cause);
            final long sequence = entry.firstSequence() + done;
            onCommands(sessionId, requestId, Rejection.ofSubstitute(cause, sequence), count, entry.timeNs());
            done += count;
        }
    }

    private void onRejection(final DirectBuffer body, final int at, final long timeNs)
    {
        onCommands(BatchDescriptor.sessionId(body, at), BatchDescriptor.requestId(body, at), Rejection.in(body, at),
            Rejection.count(body, at), timeNs);
    }

    private void onClose(final Entry entry)
    {
        final long sessionId = BatchDescriptor.sessionId(entry.buffer(), entry.offset());
        final int i = find(sessionId);
        if (i != NOT_FOUND && BatchDescriptor.closeReason(entry) == BatchDescriptor.EXPIRED)
        {
            expired.add(sessionId, sequences[i], owners[i], entry.timeNs());
        }
        close(sessionId, entry.timeNs());
    }

    private void onOpen(final Entry entry)
    {
        expired.prune(entry.timeNs());
        open(entry.slot(), entry.timeNs(), BatchDescriptor.owner(entry));
        if (BatchDescriptor.opensProducer(entry))
        {
            producers.onOpened(entry.slot(),
                ProducerState.decode(entry.buffer(), entry.offset() + BatchDescriptor.OPEN_LENGTH), entry.timeNs());
        }
    }

    private int open(final long sessionId, final long timeNs, final long owner)
    {
        Verify.that(openSessions < maxSessions, "sessions fit the table on every member", openSessions, maxSessions);
        if (2 * openSessions >= ids.length)
        {
            grow();
        }
        final int i = freeBucket(sessionId);
        ids[i] = sessionId;
        lastTimesNs[i] = timeNs;
        owners[i] = owner;
        sequences[i] = new SequenceRuns(firstRingLength, rememberedRequests);
        openSessions++;
        return i;
    }

    private int freeBucket(final long sessionId)
    {
        int i = home(sessionId);
        while (ids[i] != FREE)
        {
            i = i + 1 & mask;
        }
        return i;
    }

    /** Enlarges the table. Rehashing moves all sessions, so a copy in progress is completed first. */
    private void grow()
    {
        for (int i = 0; i < ids.length; i++)
        {
            beforeChange(i);
        }
        copy = null;
        final long[] oldIds = ids;
        final long[] oldTimesNs = lastTimesNs;
        final long[] oldOwners = owners;
        final SequenceRuns[] oldSequences = sequences;
        allocate(2 * ids.length);
        for (int from = 0; from < oldIds.length; from++)
        {
            if (oldIds[from] != FREE)
            {
                final int to = freeBucket(oldIds[from]);
                ids[to] = oldIds[from];
                lastTimesNs[to] = oldTimesNs[from];
                owners[to] = oldOwners[from];
                sequences[to] = oldSequences[from];
            }
        }
    }

    /** Closes a session if it is still open: the log can close it twice, at its owner's request and on expiry. */
    private void close(final long sessionId, final long timeNs)
    {
        int vacant = find(sessionId);
        if (vacant == NOT_FOUND)
        {
            return;
        }
        beforeChange(vacant);
        producers.onClosing(this, vacant, timeNs);
        openSessions--;
        ids[vacant] = FREE;
        sequences[vacant] = null;
        int i = vacant + 1 & mask;
        while (ids[i] != FREE)
        {
            if ((i - home(ids[i]) & mask) >= (i - vacant & mask))
            {
                move(i, vacant);
                vacant = i;
            }
            i = i + 1 & mask;
        }
    }

    private void move(final int from, final int to)
    {
        beforeChange(from);
        ids[to] = ids[from];
        lastTimesNs[to] = lastTimesNs[from];
        owners[to] = owners[from];
        sequences[to] = sequences[from];
        ids[from] = FREE;
        sequences[from] = null;
    }

    private int find(final long sessionId)
    {
        if (ids[lastFound] == sessionId && sessionId != FREE)
        {
            return lastFound;
        }
        if (sessionId <= FREE)
        {
            return NOT_FOUND;
        }
        int i = home(sessionId);
        while (ids[i] != sessionId)
        {
            if (ids[i] == FREE)
            {
                return NOT_FOUND;
            }
            i = i + 1 & mask;
        }
        lastFound = i;
        return i;
    }

    private int home(final long sessionId)
    {
        return (int)mix(sessionId) & mask;
    }

    /** The finaliser of MurmurHash3 (Appleby, public domain): each input bit influences all output bits. */
    private static long mix(final long value)
    {
        final long a = (value ^ value >>> 33) * 0xff51afd7ed558ccdL;
        final long b = (a ^ a >>> 33) * 0xc4ceb9fe1a85ec53L;
        return b ^ b >>> 33;
    }
}

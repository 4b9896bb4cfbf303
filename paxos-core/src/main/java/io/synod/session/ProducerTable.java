// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import java.util.Arrays;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.ProducerDescriptor;
import io.synod.protocol.Proposal;
import io.synod.protocol.Verify;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The producers of a log, as part of its {@link SessionTable}. A producer is a name for a series of sessions, of which
 * at most one is open. A row changes only when such a session opens or closes.
 * Names expire by replicated time, so all members expire them at the same slot.
 */
public final class ProducerTable
{
    /** The maximum number of names that have not expired. */
    public static final int MAX_PRODUCERS = 10_000;

    /**
     * The length of the header before each producer in a snapshot. The header has three longs: 0 (which is never a
     * session id), and the {@link Row}'s {@code sessionId} and {@code timeNs}.
     */
    static final int HEAD_LENGTH = 3 * Long.BYTES;

    private static final long NO_SESSION = 0;

    /**
     * The table's entry for one producer name.
     *
     * @param sessionId the open session; 0 if there is none.
     * @param timeNs when the producer's last session opened or closed.
     */
    public record Row(ProducerState state, long sessionId, long timeNs)
    {
        public boolean hasSession()
        {
            return sessionId != NO_SESSION;
        }

        private long expiresNs()
        {
            return hasSession() ? Long.MAX_VALUE : timeNs + state.expiryNs();
        }
    }

    private final Long2ObjectHashMap<Row> bySession = new Long2ObjectHashMap<>();
    /** The runs of sequences of each open session, which reach further back than its ring. */
    private final Long2ObjectHashMap<RecentSequences> runsBySession = new Long2ObjectHashMap<>();
    /** The producers, sorted by name, so that snapshots and digests are the same on all members. */
    private Row[] rows = {};
    private int size;
    /** A lower bound for the time at which any name expires. */
    private long firstExpiryNs = Long.MAX_VALUE;

    /**
     * The number of names. Expired names are removed only when a new one is added, so a table that has had a producer
     * is never empty again.
     */
    public int size()
    {
        return size;
    }

    /** Returns a name's row; null if the name is unknown, or has expired by this time. */
    public Row find(final String name, final long timeNs)
    {
        final Row row = get(name);
        return row == null || row.expiresNs() <= timeNs ? null : row;
    }

    private Row get(final String name)
    {
        final int i = indexOf(name);
        return i < 0 ? null : rows[i];
    }

    /** Returns a name's index, or the complement of its insertion point if it is missing. */
    private int indexOf(final String name)
    {
        int from = 0;
        int limit = size;
        while (from < limit)
        {
            final int middle = (from + limit) >>> 1;
            final int order = rows[middle].state.name().compareTo(name);
            if (order == 0)
            {
                return middle;
            }
            from = order < 0 ? middle + 1 : from;
            limit = order < 0 ? limit : middle;
        }
        return ~from;
    }

    /** The producer of an open session; null if the session is closed, or has no producer. */
    public ProducerState ofSession(final long sessionId)
    {
        final Row row = bySession.get(sessionId);
        return row == null ? null : row.state;
    }

    /** Returns 0 if a claim may be granted at this time, or else a code of {@link Proposal}. */
    public long judge(final ProducerClaim claim, final Claimant claimant, final long timeNs)
    {
        final Row row = find(claim.name(), timeNs);
        if (row == null)
        {
            return claim.mode() == ProducerClaim.Mode.RESUME ? Proposal.PRODUCER_UNKNOWN :
                isFull(timeNs) ? Proposal.PRODUCER_LIMIT : 0;
        }
        final ProducerState known = row.state;
        if (!known.owner().isEmpty() && !claimant.mayChange(known.owner()))
        {
            return Proposal.NOT_OWNER;
        }
        final boolean isOwn = claim.epoch() == known.epoch() && claim.instance() == known.instance();
        final boolean isGranted = switch (claim.mode())
        {
            case NEXT -> isOwn || claim.epoch() > known.epoch();
            case TAKE_OVER -> claim.epoch() >= known.epoch();
            case RESUME -> isOwn;
        };
        return isGranted ? 0 : Proposal.STALE_EPOCH;
    }

    private boolean isFull(final long timeNs)
    {
        boolean isFull = size >= MAX_PRODUCERS;
        for (int i = 0; isFull && timeNs >= firstExpiryNs && i < size; i++)
        {
            isFull = rows[i].expiresNs() > timeNs;
        }
        return isFull;
    }

    /** The state in which a granted claim's session starts. The name's previous session must be closed. */
    public ProducerState grant(final ProducerClaim claim, final Claimant claimant, final long timeNs)
    {
        final Row row = find(claim.name(), timeNs);
        final ProducerState known = row == null ? null : row.state;
        // A name that has only served to fence earlier epochs has no numbers to continue.
        final boolean isUnused = known == null ||
            (known.lastNumber() == 0 && claim.mode() == ProducerClaim.Mode.TAKE_OVER && claim.epoch() > known.epoch());
        final RecentSequences recent = isUnused ? new RecentSequences(claim.startAfter()) : known.recent();
        return new ProducerState(
            claim.name(),
            known == null || known.owner().isEmpty() ? claimant.name() : known.owner(),
            claim.epoch(),
            claim.instance(),
            known == null || known.epoch() != claim.epoch() ? recent.lastNumber() : known.epochStart(),
            claim.expiryNs(),
            recent);
    }

    void onOpened(final long sessionId, final ProducerState state, final long timeNs)
    {
        final Row before = get(state.name());
        Verify.that(before == null || !before.hasSession(), "a producer has one session at a time", sessionId, timeNs);
        if (before == null && timeNs >= firstExpiryNs)
        {
            removeExpired(timeNs);
        }
        put(new Row(state, sessionId, timeNs));
    }

    /**
     * Called when the session in this bucket of {@code sessions} closes. Adds the session's request count to its
     * producer's last command number, and records the requests' sequences.
     */
    void onClosing(final SessionTable sessions, final int bucket, final long timeNs)
    {
        saveSequences(sessions, bucket);
        final Row row = bySession.remove(sessions.sessionIdAt(bucket));
        if (row != null)
        {
            put(new Row(row.state.with(runsBySession.remove(row.sessionId)), NO_SESSION, timeNs));
        }
    }

    /** Adds the new sequences in a session's ring to its producer's runs, before the ring overwrites them. */
    void saveSequences(final SessionTable sessions, final int bucket)
    {
        final Row row = bySession.get(sessions.sessionIdAt(bucket));
        if (row == null)
        {
            return;
        }
        final RecentSequences recent = runsBySession.get(row.sessionId);
        final long saved = recent.lastNumber() - row.state.lastNumber();
        final long lastRequestId = sessions.lastRequestIdAt(bucket);
        final long forgotten = Math.max(0, lastRequestId - sessions.rememberedAt(bucket) - saved);
        recent.skip(forgotten);
        for (long requestId = saved + forgotten + 1; requestId <= lastRequestId; requestId++)
        {
            recent.add(sessions.sequenceAt(bucket, requestId));
        }
    }

    private void put(final Row row)
    {
        int i = indexOf(row.state.name());
        if (i < 0)
        {
            i = ~i;
            rows = size < rows.length ? rows : Arrays.copyOf(rows, 2 * size + 1);
            System.arraycopy(rows, i, rows, i + 1, size - i);
            size++;
        }
        rows[i] = row;
        firstExpiryNs = Math.min(firstExpiryNs, row.expiresNs());
        if (row.hasSession())
        {
            bySession.put(row.sessionId, row);
            runsBySession.put(row.sessionId, row.state.recent().copy());
        }
    }

    private void removeExpired(final long timeNs)
    {
        firstExpiryNs = Long.MAX_VALUE;
        int kept = 0;
        for (int i = 0; i < size; i++)
        {
            if (rows[i].expiresNs() > timeNs)
            {
                firstExpiryNs = Math.min(firstExpiryNs, rows[i].expiresNs());
                rows[kept++] = rows[i];
            }
        }
        Arrays.fill(rows, kept, size, null);
        size = kept;
    }

    void clear()
    {
        Arrays.fill(rows, null);
        size = 0;
        bySession.clear();
        runsBySession.clear();
        firstExpiryNs = Long.MAX_VALUE;
    }

    void copyFrom(final ProducerTable other)
    {
        clear();
        for (int i = 0; i < other.size; i++)
        {
            put(other.rows[i]);
        }
        other.runsBySession.forEach((sessionId, runs) -> runsBySession.put(sessionId, runs.copy()));
    }

    /**
     * Serializes the producers for a snapshot: a {@link #HEAD_LENGTH header} and a {@link ProducerDescriptor} each. The
     * runs of an open session precede its row, as another row of the same name.
     */
    DirectBuffer copy()
    {
        final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
        int at = 0;
        for (int i = 0; i < size; i++)
        {
            final Row row = rows[i];
            final RecentSequences runs = runsBySession.get(row.sessionId);
            if (runs != null && runs.lastNumber() > row.state.lastNumber())
            {
                at += encode(new Row(row.state.with(runs), NO_SESSION, row.timeNs), copy, at);
            }
            at += encode(row, copy, at);
        }
        return new UnsafeBuffer(copy.byteArray(), 0, at);
    }

    private static int encode(final Row row, final ExpandableArrayBuffer copy, final int at)
    {
        final DirectBuffer state = row.state.encode();
        copy.putLong(at, 0);
        copy.putLong(at + Long.BYTES, row.sessionId, LITTLE_ENDIAN);
        copy.putLong(at + 2 * Long.BYTES, row.timeNs, LITTLE_ENDIAN);
        copy.putBytes(at + HEAD_LENGTH, state, 0, state.capacity());
        return HEAD_LENGTH + state.capacity();
    }

    /** Adds the producers that {@link #copy} serialized. They extend from {@code offset} to the end of the buffer. */
    void load(final DirectBuffer copy, final int offset)
    {
        int at = offset;
        while (at < copy.capacity())
        {
            final Row row = new Row(ProducerState.decode(copy, at + HEAD_LENGTH),
                copy.getLong(at + Long.BYTES, LITTLE_ENDIAN), copy.getLong(at + 2 * Long.BYTES, LITTLE_ENDIAN));
            final Row earlier = get(row.state.name());
            put(row);
            if (hasRunsOf(earlier, row))
            {
                runsBySession.put(row.sessionId, earlier.state.recent());
            }
            at += HEAD_LENGTH + ProducerDescriptor.length(copy, at + HEAD_LENGTH);
        }
    }

    private static boolean hasRunsOf(final Row earlier, final Row row)
    {
        return earlier != null && row.hasSession();
    }

    /** A hash of the table. It omits the recent sequences, because members may retain different numbers of them. */
    long digest()
    {
        long digest = 0;
        for (int i = 0; i < size; i++)
        {
            final Row row = rows[i];
            final ProducerState state = row.state;
            digest = 31 * (31 * (31 * digest + state.name().hashCode()) + state.owner().hashCode()) + state.epoch();
            digest = 31 * (31 * (31 * digest + state.instance()) + state.epochStart()) + state.lastNumber();
            digest = 31 * (31 * (31 * digest + state.expiryNs()) + row.sessionId) + row.timeNs;
        }
        return digest;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

import io.synod.messaging.codec.FieldReader;
import io.synod.store.KeyValue;
import io.synod.store.engine.HeapShare;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.Version;
import io.synod.transactions.protocol.KeyAdd;
import io.synod.transactions.protocol.ReadPoint;

/**
 * Retains old versions of keys for snapshot reads, limited by time and by a share of the free heap. A replica starts to
 * retain them when it first serves such a read. Each replica decides this locally, so a reader need not append a
 * command. A store without snapshot reads needs no extra heap.
 */
final class KeyHistory
{
    private static final int SAMPLES = 64;
    /** The history may use {@code 1 / HEAP_PARTS} of the heap that the node's state machines leave unused. */
    private static final int HEAP_PARTS = 8;
    /** The size limit in a recovery or a simulation, which have no heap budget. */
    private static final long BYTES_WITHOUT_MEMBER = 8L << 20;

    /** Records that all changes up to {@code revision} had happened by {@code timeNs}. */
    private static final class Sample
    {
        private final long firstNs;
        private long timeNs;
        private long revision;

        private Sample(final long firstNs)
        {
            this.firstNs = firstNs;
        }
    }

    private final Keyspace keyspace;
    private final long keepNs;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long expiredThrough;
    private long lastStepNs;
    private boolean isIdle;
    private long idleSinceNs;
    /** Set by a snapshot read. The next command starts the retention period, because a query has no current time. */
    private boolean wasRead;
    private long wantedUntilNs = Long.MIN_VALUE;

    KeyHistory(final Keyspace keyspace, final Duration keep)
    {
        this.keyspace = keyspace;
        keepNs = keep.toNanos();
    }

    void onRead(final HeapShare share)
    {
        wasRead = true;
        retain(expiredThrough, share);
    }

    void onStep(final long timeNs, final HeapShare share)
    {
        wantedUntilNs = wasRead ? timeNs + keepNs : wantedUntilNs;
        wasRead = false;
        if (samples.isEmpty() || timeNs - samples.getLast().firstNs > keepNs / SAMPLES)
        {
            samples.add(new Sample(timeNs));
        }
        samples.getLast().timeNs = timeNs;
        samples.getLast().revision = keyspace.revision();
        lastStepNs = timeNs;
        isIdle = false;
        expire(timeNs, share);
    }

    /** Expires the history by the member's clock, because replicated time does not advance in an idle log. */
    void onIdle(final HeapShare share)
    {
        if (!samples.isEmpty())
        {
            final long nowNs = System.nanoTime();
            idleSinceNs = isIdle ? idleSinceNs : nowNs;
            isIdle = true;
            expire(lastStepNs + (nowNs - idleSinceNs), share);
        }
    }

    private void expire(final long timeNs, final HeapShare share)
    {
        while (!samples.isEmpty() && timeNs - samples.element().timeNs >= keepNs)
        {
            expiredThrough = samples.remove().revision;
        }
        retain(wasRead || timeNs < wantedUntilNs ? expiredThrough : Long.MAX_VALUE, share);
    }

    private void retain(final long afterRevision, final HeapShare share)
    {
        final long limit = share.ownLimit();
        keyspace.retain(afterRevision,
            limit == Long.MAX_VALUE ? BYTES_WITHOUT_MEMBER : Math.max(1, (limit - share.used()) / HEAP_PARTS));
    }

    /**
     * Returns a key as a snapshot read sees it; null if the key does not exist in the snapshot. The snapshot may
     * include a change to the key but omit an earlier one. That happens only if the two transactions held their locks
     * at the same time, and therefore only if both changes are adds (increments).
     */
    static KeyValue at(final Version newest, final ReadPoint point)
    {
        Version base = newest;
        Version firstHidden = null;
        for (Version each = newest; each != null && each.revision() > point.revision(); each = each.older())
        {
            if (!isListed(each, point.later()))
            {
                firstHidden = each;
                base = each.older();
            }
        }
        final KeyValue found = base == null || base.isDeleted() ? null : keyValueOf(base);
        return firstHidden == null || point.later().isEmpty() ? found : withAdds(found, newest, firstHidden, point);
    }

    @SuppressWarnings("ReferenceEquality")
    private static KeyValue withAdds(
        final KeyValue found, final Version newest, final Version firstHidden, final ReadPoint point)
    {
        Version last = null;
        long sum = 0;
        long count = 0;
        for (Version each = newest; each != firstHidden; each = each.older())
        {
            if (isListed(each, point.later()))
            {
                FieldReader.require(isCounter(each) && isCounter(each.older()), "a listed revision is not an add");
                last = last == null ? each : last;
                sum += KeyAdd.numberOf(each.value()) - KeyAdd.numberOf(each.older().value());
                count++;
            }
        }
        FieldReader.require(
            last == null || found == null || KeyAdd.isNumber(found.value()), "a hidden revision is not an add");
        return last == null ? found : KeyValue.of(last.key(),
            new KeyAdd(last.key(), sum).addTo(found == null ? null : found.value()), last.revision(), last.created(),
            count + (found == null ? 0 : found.version()));
    }

    private static boolean isCounter(final Version version)
    {
        return !version.isDeleted() && KeyAdd.isNumber(version.value());
    }

    private static boolean isListed(final Version version, final List<Long> later)
    {
        return !later.isEmpty() && version.revision() <= later.get(later.size() - 1) &&
            Collections.binarySearch(later, version.revision()) >= 0;
    }

    static KeyValue keyValueOf(final Version version)
    {
        return KeyValue.of(version.key(), version.value(), version.revision(), version.created(), version.number());
    }
}

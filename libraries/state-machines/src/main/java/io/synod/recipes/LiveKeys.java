// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import org.agrona.CloseHelper;

import io.synod.Consistency;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;
import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;
import io.synod.store.Watch;
import io.synod.store.WatchListener;
import io.synod.support.Uncaught;

/**
 * An in-memory copy of a range of keys that is kept up to date:
 * <pre>{@code
 * try (LiveKeys prices = LiveKeys.of(store, KeyRange.prefix("prices/"), changes -> ...))
 * {
 *     prices.started().join();
 *     KeyValue milk = prices.all().get("prices/milk");
 * }
 * }</pre>
 * It may lag slightly behind the store. While the cluster cannot be reached, it keeps its last state.
 */
public final class LiveKeys implements AutoCloseable
{
    private final Store store;
    private final KeyRange range;
    private final WatchListener listener;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    /** Held while the listener is called, so that calls do not overlap. */
    private final Object calls;
    /** Guarded by this object, like the fields below. */
    private final TreeMap<String, KeyValue> keys = new TreeMap<>();
    /** The cached result of {@link #all}; null after a change. */
    private SortedMap<String, KeyValue> copy;
    private long revision;
    private long readRevision;
    private long readNs;
    private Watch watch;
    private boolean isClosed;

    /**
     * Creates a copy that does nothing before {@link #start}. The monitor of {@code calls} is held while the listener
     * is called.
     */
    LiveKeys(final Store store, final KeyRange range, final WatchListener listener, final Object calls)
    {
        this.store = store;
        this.range = range;
        this.listener = listener;
        this.calls = calls;
    }

    /**
     * Copies a range of keys and follows their changes.
     *
     * @param listener called first with all existing keys, possibly none, then with each change. If this process has
     *     missed changes that the store no longer has, the keys are read again and the listener gets the differences.
     *     Calls are made one at a time, and may block. If the listener throws, the exception is printed. If the
     *     listener overrides {@link WatchListener#onEnd}, the copy is then closed and {@code onEnd} is called;
     *     otherwise the listener still gets the next change. {@code onEnd} is also called if the store is closed, or if
     *     its named log was dropped or replaced by a restore.
     * @return the copy; close it to stop following the store.
     */
    public static LiveKeys of(final Store store, final KeyRange range, final WatchListener listener)
    {
        Objects.requireNonNull(store, "store must not be null");
        Objects.requireNonNull(range, "range must not be null");
        Objects.requireNonNull(listener, "listener must not be null");
        final LiveKeys live = new LiveKeys(store, range, listener, new Object());
        live.start();
        return live;
    }

    void start()
    {
        start(false);
    }

    /**
     * Reads all keys, and then watches them. Retries a failed read, unless the log is gone or two reads in a row fail
     * with {@code CLUSTER_REPLACED}. After a restore from a backup, the main log reports that failure only once, but a
     * named log reports it for every read.
     */
    private void start(final boolean wasReplaced)
    {
        final long askedNs = store.clock().nanoTime();
        Outcomes.then(store.read(Op.list(range), Consistency.LINEARIZABLE), found -> begin(found, askedNs), thrown ->
        {
            started.completeExceptionally(thrown);
            final Reason reason = SynodException.failureOf(thrown).map(SynodFailure::reason).orElse(null);
            final boolean isReplaced = reason == Reason.CLUSTER_REPLACED;
            if (reason == Reason.NO_SUCH_LOG || isReplaced && wasReplaced)
            {
                end(thrown);
            }
            else
            {
                Outcomes.later(store, () -> start(isReplaced), this::end);
            }
        });
    }

    private void begin(final ReadResult found, final long askedNs)
    {
        synchronized (calls)
        {
            notifyListeners(replaceAll(found, askedNs));
        }
        started.complete(null);
        try
        {
            follow(found.revision() + 1);
        }
        catch (final IllegalStateException ex)
        {
            end(ex);
        }
    }

    /** Replaces all keys, and returns the differences. */
    private synchronized List<Change> replaceAll(final ReadResult found, final long askedNs)
    {
        final Map<String, KeyValue> old = new HashMap<>(keys);
        final List<Change> changes = new ArrayList<>();
        keys.clear();
        copy = null;
        for (final KeyValue now : found.keys())
        {
            final String key = now.key();
            final KeyValue before = old.remove(key);
            keys.put(key, now);
            if (before == null || before.revision() != now.revision())
            {
                changes.add(Change.between(now.revision(), before, now));
            }
        }
        old.values().forEach(before -> changes.add(Change.between(found.revision(), before, null)));
        revision = found.revision();
        readRevision = revision;
        readNs = askedNs;
        return changes;
    }

    private void follow(final long fromRevision)
    {
        final Watch next;
        synchronized (this)
        {
            if (isClosed)
            {
                return;
            }
            next = store.watch(range, fromRevision, this::onChanges);
            watch = next;
        }
        // A watch ends without an error only if this object or the store has closed it.
        Outcomes.then(next.end(), nothing -> end(Outcomes.closed()), thrown ->
        {
            forgetWatch();
            start();
        });
    }

    private synchronized void forgetWatch()
    {
        watch = null;
    }

    private void onChanges(final List<Change> received)
    {
        synchronized (calls)
        {
            final List<Change> changes = apply(received);
            if (!changes.isEmpty())
            {
                notifyListeners(changes);
            }
        }
    }

    /** Applies the changes, and returns them with their previous values. Omits those that were already applied. */
    private synchronized List<Change> apply(final List<Change> received)
    {
        final List<Change> changes = new ArrayList<>();
        if (received.get(0).revision() > revision)
        {
            copy = null;
            for (final Change change : received)
            {
                final KeyValue now = change.now().orElse(null);
                final KeyValue before = now == null ? keys.remove(change.key()) : keys.put(change.key(), now);
                if (now != null || before != null)
                {
                    changes.add(Change.between(change.revision(), before, now));
                }
            }
            revision = received.get(0).revision();
        }
        return changes;
    }

    private void notifyListeners(final List<Change> changes)
    {
        if (isClosed())
        {
            return;
        }
        try
        {
            listener.onChanges(changes);
        }
        catch (final Throwable ex)
        {
            Uncaught.report(ex);
            if (overridesOnEnd())
            {
                // The listener gets onEnd, and can start again.
                end(ex);
            }
        }
    }

    /**
     * Whether the listener overrides {@code onEnd}. If it does not, the copy must survive the listener's exceptions,
     * because nobody would notice that the copy had closed.
     */
    private boolean overridesOnEnd()
    {
        try
        {
            return !listener.getClass().getMethod("onEnd", Throwable.class).isDefault();
        }
        catch (final NoSuchMethodException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private synchronized boolean isClosed()
    {
        return isClosed;
    }

    private void end(final Throwable why)
    {
        if (stop())
        {
            started.completeExceptionally(why);
            Uncaught.runAndReport(() -> listener.onEnd(why));
        }
    }

    /** Stops the watch. Returns false if this copy was already closed. */
    private boolean stop()
    {
        final Watch last;
        synchronized (this)
        {
            if (isClosed)
            {
                return false;
            }
            isClosed = true;
            last = watch;
        }
        CloseHelper.close(last);
        return true;
    }

    /**
     * Completes when the keys have first been loaded. Fails if this copy is closed before that. Also fails if the first
     * read fails, although the copy keeps trying unless its log is gone.
     */
    public CompletableFuture<Void> started()
    {
        return started;
    }

    /** An immutable copy of the keys with their values, as of one revision. Empty before {@link #started} completes. */
    public synchronized SortedMap<String, KeyValue> all()
    {
        if (copy == null)
        {
            copy = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
        }
        return copy;
    }

    /** The revision of {@link #all}. */
    synchronized long copiedRevision()
    {
        return revision;
    }

    /** The listener has received all changes up to this revision. */
    long revision()
    {
        final Watch last;
        final long known;
        synchronized (this)
        {
            last = watch;
            known = readRevision;
        }
        return last == null ? known : Math.max(known, last.revision());
    }

    /** The revision of the last full read. Changes up to it were found by comparison, not reported by a watch. */
    synchronized long readRevision()
    {
        return readRevision;
    }

    /** When the last full read was requested, on the store's clock. */
    synchronized long readNs()
    {
        return readNs;
    }

    /** Stops following the store. The copied keys stay. */
    @Override
    public void close()
    {
        if (stop())
        {
            started.completeExceptionally(Outcomes.closed());
        }
    }
}

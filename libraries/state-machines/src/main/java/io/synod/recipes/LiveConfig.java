// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.Change;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.support.Uncaught;

/**
 * Configuration that processes on different machines share, with changes reaching all of them within moments:
 * <pre>{@code
 * try (LiveConfig config = LiveConfig.of(store, "billing", Path.of("billing.properties")))
 * {
 *     config.awaitConnected(Duration.ofSeconds(5));
 *     config.listen(texts -> limit = Integer.parseInt(texts.getOrDefault("limit", "100")));
 * }
 * }</pre>
 * Reads are served from local memory. With a file, the process can also start while the cluster is unreachable: it then
 * begins with the last configuration it knew.
 */
public final class LiveConfig extends StoreUser implements AutoCloseable
{
    /** The greatest age at which the values count as up to date: three polling intervals. */
    private static final Duration CONNECTED = Duration.ofMillis(3 * Freshness.CHECK_MS);
    /** How often the file's modification time is updated while nothing changes. */
    private static final Duration FILE_INTERVAL = Duration.ofMinutes(1);

    /** Null if no local copy is kept. */
    private final ConfigFile file;
    private final LiveKeys keys;
    private final Freshness freshness;
    /** Guarded by the list's own monitor, which is also held while the listeners are called. */
    private final List<Consumer<Map<String, String>>> listeners = new ArrayList<>();
    /** The values for listeners and the file; null until they are known. Replaced, never modified. */
    private volatile Map<String, String> texts;
    /** The values for reads, which include this process's own changes immediately. */
    private final ConfigView view = new ConfigView();
    /** When the file was last written or touched. Guarded by {@link #file}, like the next field. */
    private long savedNs;
    private boolean isSaved = true;

    private LiveConfig(final Store store, final String prefix, final ConfigFile file)
    {
        super(store, prefix);
        this.file = file;
        savedNs = store.clock().nanoTime() - FILE_INTERVAL.toNanos();
        keys = new LiveKeys(store, KeyRange.prefix(prefix), this::onChanges, listeners);
        freshness = new Freshness(store, keys, file != null && file.exists() ? load() : Duration.ZERO, this::touchFile);
    }

    /**
     * Returns the configuration with the given name.
     *
     * @param store contains the configuration, in the keys {@code config/NAME//...}.
     * @return the configuration; close it after use.
     */
    public static LiveConfig of(final Store store, final String name)
    {
        return start(new LiveConfig(store, KeyPrefixes.of("config", name), null));
    }

    /**
     * Returns the configuration with the given name, and keeps a copy of it in a file.
     *
     * @param file used by this process only, in an existing directory. If the file exists, its values are available
     *             immediately.
     */
    public static LiveConfig of(final Store store, final String name, final Path file)
    {
        Objects.requireNonNull(file, "file must not be null");
        return start(new LiveConfig(store, KeyPrefixes.of("config", name), new ConfigFile(file)));
    }

    private static LiveConfig start(final LiveConfig config)
    {
        config.keys.start();
        return config;
    }

    /** Loads the file, and returns the age of its values. */
    private Duration load()
    {
        try
        {
            final Map<String, String> read = Collections.unmodifiableMap(file.read());
            view.onReceived(read, 0);
            texts = read;
            return file.age();
        }
        catch (final IOException ex)
        {
            warn("cannot be read, and will be replaced once the cluster is reachable", ex);
            return Duration.ZERO;
        }
    }

    private void warn(final String what, final IOException ex)
    {
        System.getLogger("io.synod").log(Level.WARNING, "the copy " + file.path + " of " + prefix + " " + what, ex);
    }

    private void onChanges(final List<Change> changes)
    {
        final Map<String, String> next = new TreeMap<>();
        keys.all().forEach((key, value) -> next.put(key.substring(prefix.length()), value.text()));
        final boolean isNew = !next.equals(texts);
        view.onReceived(next, keys.copiedRevision());
        texts = Collections.unmodifiableMap(next);
        if (isNew)
        {
            if (file != null)
            {
                save();
            }
            listeners.forEach(this::notifyListener);
        }
    }

    private void notifyListener(final Consumer<Map<String, String>> listener)
    {
        Uncaught.runAndReport(() -> listener.accept(texts));
    }

    private void save()
    {
        synchronized (file)
        {
            try
            {
                file.write(texts, freshness.age());
                savedNs = store.clock().nanoTime();
                isSaved = true;
            }
            catch (final IOException ex)
            {
                if (isSaved)
                {
                    warn("cannot be written; the write will be retried", ex);
                }
                isSaved = false;
            }
        }
    }

    /** Updates the file's modification time, to record that its values are still current. */
    private void touchFile()
    {
        if (file == null || keys.readRevision() == 0)
        {
            return;
        }
        synchronized (file)
        {
            final long nowNs = store.clock().nanoTime();
            if (!isSaved)
            {
                save();
            }
            else if (nowNs - savedNs >= FILE_INTERVAL.toNanos())
            {
                savedNs = nowNs;
                try
                {
                    file.setAge(freshness.age());
                }
                catch (final IOException ex)
                {
                    // The file was removed.
                    save();
                }
            }
        }
    }

    /**
     * Reads a value from local memory.
     *
     * @return empty if it is not set.
     * @throws IllegalStateException if neither the cluster nor a file has provided the configuration yet.
     */
    public Optional<String> get(final String key)
    {
        final String text = view.all().get(Objects.requireNonNull(key, "key must not be null"));
        return Optional.ofNullable(text == null ? all().get(key) : text);
    }

    /**
     * A consistent snapshot of all values, by key.
     *
     * @throws IllegalStateException as {@link #get}.
     */
    public Map<String, String> all()
    {
        if (texts == null)
        {
            throw new SynodException(Reason.UNREACHABLE,
                prefix + " is not available yet: the cluster has not responded, and " +
                "there is no local copy. Call awaitConnected first");
        }
        return view.all();
    }

    /**
     * Calls a listener with all values: now, if they are known, and after each change. Calls are made one at a time,
     * and may block.
     */
    public void listen(final Consumer<Map<String, String>> listener)
    {
        Objects.requireNonNull(listener, "listener must not be null");
        synchronized (listeners)
        {
            listeners.add(listener);
            if (texts != null)
            {
                notifyListener(listener);
            }
        }
    }

    /**
     * Sets a value for all processes. When this returns, {@link #get} on this object returns the new value. Other
     * processes and all listeners see it a moment later.
     *
     * @throws InterruptedException if this thread is interrupted while it waits. The value may have been set.
     */
    public void set(final String key, final String text) throws InterruptedException
    {
        Objects.requireNonNull(key, "key must not be null");
        Objects.requireNonNull(text, "text must not be null");
        view.onChanged(key, text, Outcomes.await(store.put(prefix + key, Outcomes.bytes(text))));
    }

    /**
     * Removes a value for all processes. The removal becomes visible in the same way as a {@link #set}.
     *
     * @throws InterruptedException if this thread is interrupted while it waits. The value may have been removed.
     */
    public void remove(final String key) throws InterruptedException
    {
        Objects.requireNonNull(key, "key must not be null");
        view.onChanged(key, null, Outcomes.await(store.commit(Txn.of(Op.delete(prefix + key)))).revision());
    }

    /**
     * Waits until the configuration has arrived from the cluster.
     *
     * @return false on timeout. If the file exists, its values are available anyway.
     * @throws InterruptedException if this thread is interrupted while it waits.
     */
    public boolean awaitConnected(final Duration timeout) throws InterruptedException
    {
        Objects.requireNonNull(timeout, "timeout must not be null");
        return Outcomes.await(connected().thenApply(nothing -> true), timeout).isPresent();
    }

    /** Completes when the configuration has arrived from the cluster. */
    public CompletableFuture<Void> connected()
    {
        return keys.started();
    }

    /** Whether the values are up to date: false if the cluster has not confirmed them for 6 seconds. */
    public boolean isConnected()
    {
        return keys.readRevision() > 0 && age().compareTo(CONNECTED) <= 0;
    }

    /**
     * The time since the values were last known to be up to date. While the cluster can be reached, this time stays
     * below 4 seconds.
     *
     * @throws IllegalStateException as {@link #get}.
     */
    public Duration age()
    {
        all();
        return freshness.age();
    }

    /** Stops following the cluster. The values and the file stay as they are. */
    @Override
    public void close()
    {
        freshness.close();
        keys.close();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

import org.agrona.concurrent.NanoClock;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.store.engine.Keyspace;

/**
 * A replicated key-value store: keys in byte order, with transactions, watches, leases and the history of each key.
 * Each member of the cluster runs a {@link StoreMachine}; applications use the store through a node or a client:
 * <pre>{@code
 * try (Store store = Store.on(log))
 * {
 *     long revision = store.put("config/limit", bytes).get();
 *     Optional<KeyValue> limit = store.get("config/limit").get();
 *     Watch watch = store.watch(KeyRange.prefix("config/"), revision + 1, changes -> ...);
 * }
 * }</pre>
 * Every change gets a revision, one higher than the change before; all steps of a {@link Txn} share one revision.
 * <p>
 * <b>Errors.</b> If the store refuses a request, its future fails with a {@link StoreException}. Otherwise futures fail
 * as for {@link OrderedLog#submit} and {@link OrderedLog#query}: with {@link io.synod.UnknownOutcomeException} if it is
 * unknown whether a change was made. A future waits for as long as the cluster has no leader; use
 * {@link CompletableFuture#orTimeout} to limit that.
 * <p>
 * <b>Threads.</b> A store may be used by any thread. Methods return immediately, unless the log has no
 * capacity: then they block like {@link OrderedLog#append}. When a method returns, the caller may reuse its arrays.
 */
public final class Store implements AutoCloseable
{
    /** Maximum length of a key in bytes. */
    public static final int MAX_KEY_LENGTH = 4 << 10;
    /** Maximum length of a value in bytes, unless {@link #allowLongValues} was called. */
    public static final int MAX_VALUE_LENGTH = (1 << 20) - (16 << 10);
    /** Maximum length of a value after {@link #allowLongValues}: 1.5 MiB. */
    public static final int MAX_LONG_VALUE_LENGTH = 3 << 19;
    /** How many times a read restarts because its revision was compacted meanwhile. */
    private static final int MAX_TRIES = 5;

    private final StoreLog log;
    private final StoreThreads threads;
    private final Watches watches;
    private final LeaseKeeper leases;

    private Store(final OrderedLog log, final StoreThreads threads)
    {
        this.log = new StoreLog(log);
        this.threads = threads;
        watches = new Watches(this.log, threads);
        leases = new LeaseKeeper(this.log, threads);
    }

    /**
     * Opens the store of a cluster. Open it once and keep it: all its watches and leases share one thread.
     *
     * @param log a node or a client. It stays open when the store is closed. If the members run several state machines,
     *     pass a {@code MachineLog}.
     */
    public static Store on(final OrderedLog log)
    {
        Objects.requireNonNull(log, "log must not be null");
        return new Store(log, StoreThreads.start());
    }

    /**
     * Opens the store of a cluster with a clock and a thread of your own. Simulations use this.
     *
     * @param executor runs the tasks of the store one after the other. It is not shut down when the store is closed.
     * @param clock    must be monotonic.
     */
    public static Store on(final OrderedLog log, final ScheduledExecutorService executor, final NanoClock clock)
    {
        Objects.requireNonNull(log, "log must not be null");
        Objects.requireNonNull(executor, "executor must not be null");
        Objects.requireNonNull(clock, "clock must not be null");
        return new Store(log, StoreThreads.of(executor, clock));
    }

    /**
     * Sets a key.
     *
     * @param key   1 to {@link #MAX_KEY_LENGTH} bytes in UTF-8.
     * @param value up to {@link #MAX_VALUE_LENGTH} bytes.
     * @return the revision of the change.
     */
    public CompletableFuture<Long> put(final String key, final byte[] value)
    {
        return put(Keys.bytes(key), value);
    }

    /**
     * Sets a key that is not text.
     *
     * @return the revision of the change.
     */
    public CompletableFuture<Long> put(final byte[] key, final byte[] value)
    {
        return put(Op.putWithoutCopy(key, value));
    }

    /**
     * Sets a key and attaches it to a lease, so that it is deleted when the lease ends. Fails with
     * {@link Refusal#NO_LEASE} if the lease has already ended.
     *
     * @param lease from {@link #sharedLease()} or {@link #newLease}.
     * @return the revision of the change.
     */
    public CompletableFuture<Long> put(final String key, final byte[] value, final HeldLease lease)
    {
        return put(Keys.bytes(key), value, lease);
    }

    /**
     * Sets a key that is not text, and attaches it to a lease.
     *
     * @return the revision of the change.
     */
    public CompletableFuture<Long> put(final byte[] key, final byte[] value, final HeldLease lease)
    {
        return put(Op.putWithoutCopy(key, value).withLease(lease));
    }

    private CompletableFuture<Long> put(final Put step)
    {
        return commit(Txn.of(step), TxnResult::revision);
    }

    /**
     * Reads a key. The result includes every change that was acknowledged to any client before this call.
     *
     * @return empty if the key does not exist.
     */
    public CompletableFuture<Optional<KeyValue>> get(final String key)
    {
        return get(key, Consistency.LINEARIZABLE);
    }

    /**
     * Reads a key that is not text.
     *
     * @return empty if the key does not exist.
     */
    public CompletableFuture<Optional<KeyValue>> get(final byte[] key)
    {
        return read(Op.list(KeyRange.of(Keys.checked(key))), Consistency.LINEARIZABLE)
            .thenApply(found -> found.keys().stream().findFirst());
    }

    /**
     * Reads a key with a consistency of your choice: {@link Consistency#LOCAL} is faster and may return old values.
     *
     * @return empty if the key does not exist.
     */
    public CompletableFuture<Optional<KeyValue>> get(final String key, final Consistency consistency)
    {
        return log.read(Op.get(key), consistency, page -> page.keys().stream().findFirst());
    }

    /** Reads all keys of a range in byte order, as of one revision. For huge ranges, use {@link #readPage}. */
    public CompletableFuture<List<KeyValue>> list(final KeyRange range)
    {
        return read(Op.list(range), Consistency.LINEARIZABLE).thenApply(ReadResult::keys);
    }

    /**
     * Reads keys as of one revision. A long result is fetched in pages, and the future completes when all have arrived.
     *
     * @param read the keys, and optionally an old revision; see {@link Op#list}.
     */
    public CompletableFuture<ReadResult> read(final Read read, final Consistency consistency)
    {
        Objects.requireNonNull(read, "read must not be null");
        return read(read, consistency, MAX_TRIES);
    }

    private CompletableFuture<ReadResult> read(final Read read, final Consistency consistency, final int tries)
    {
        final CompletableFuture<ReadResult> all = log.read(read, consistency)
            .thenCompose(page -> more(read, consistency, page, 0, new ArrayList<>()));
        return read.revision != 0 || tries == 1 ? all : Futures.recover(all, ex ->
            Futures.refusalOf(ex) == Refusal.COMPACTED ? read(read, consistency, tries - 1) : null);
    }

    /**
     * Reads the first keys of a range, as many as fit into 1 MiB. Use it to go through many keys without keeping all of
     * them in memory.
     *
     * @return at least one key if the range has any, and whether there are more.
     */
    public CompletableFuture<ReadResult> readPage(final Read read, final Consistency consistency)
    {
        Objects.requireNonNull(read, "read must not be null");
        return log.read(read, consistency,
            page -> new ReadResult(page.revision(), page.keys(), page.count(), page.rest() != null));
    }

    /** Adds a page to the result, and reads the next page at the same revision. */
    private CompletableFuture<ReadResult> more(
        final Read read,
        final Consistency consistency,
        final ReadPage page,
        final long countBefore,
        final List<KeyValue> keys)
    {
        keys.addAll(page.keys());
        final long count = countBefore + page.count();
        if (page.rest() == null || read.maxCount != 0 && count >= read.maxCount)
        {
            return CompletableFuture.completedFuture(
                new ReadResult(page.revision(), List.copyOf(keys), count, page.rest() != null));
        }
        final Read rest = read.withRange(page.rest(), read.maxCount == 0 ? 0 : (int)(read.maxCount - count))
            .atRevision(page.revision());
        // Retry linearizably if the query reaches a member that lags behind the one that sent the first page.
        return Futures.recover(log.read(rest, consistency), ex -> Futures.refusalOf(ex) == Refusal.FUTURE_REVISION ?
            log.read(rest, Consistency.LINEARIZABLE) : null)
            .thenCompose(next -> more(read, consistency, next, count, keys));
    }

    /**
     * Deletes a key.
     *
     * @return false if it did not exist.
     */
    public CompletableFuture<Boolean> delete(final String key)
    {
        return commit(Txn.of(Op.delete(key)), result -> result.results().get(0).count() > 0);
    }

    /**
     * Deletes a key that is not text.
     *
     * @return false if it did not exist.
     */
    public CompletableFuture<Boolean> delete(final byte[] key)
    {
        return commit(
            Txn.of(Op.delete(KeyRange.of(Keys.checked(key)))), result -> result.results().get(0).count() > 0);
    }

    /**
     * Deletes all keys of a range at one revision.
     *
     * @return the number of deleted keys.
     */
    public CompletableFuture<Long> delete(final KeyRange range)
    {
        return commit(Txn.of(Op.delete(range)), result -> result.results().get(0).count());
    }

    /**
     * Runs a transaction. Either all its steps take effect, at one revision, or none does.
     *
     * @return the result of each step, and whether the conditions were true.
     */
    public CompletableFuture<TxnResult> commit(final Txn txn)
    {
        Objects.requireNonNull(txn, "txn must not be null");
        return commit(txn, result -> result);
    }

    private <T> CompletableFuture<T> commit(final Txn txn, final Function<TxnResult, T> read)
    {
        return log.submit(Request.of(txn), (revision, in) -> read.apply(TxnResult.read(revision, in)));
    }

    /**
     * Runs a transaction without waiting for its result, which is faster than {@link #commit}. You will not learn
     * whether its conditions were true, and the future reports no refusal other than a missing right or a full store.
     * The transaction keeps its order relative to other calls.
     *
     * @return a future that completes when the transaction is certain to run. Later transactions and linearizable reads
     * see its changes.
     */
    public CompletableFuture<Void> commitWithoutResult(final Txn txn)
    {
        Objects.requireNonNull(txn, "txn must not be null");
        return log.submitWithoutAnswer(Request.of(txn));
    }

    /**
     * Calls a listener for every change in a range of keys: in order, once, without gaps, and with all changes of a
     * transaction in one call.
     *
     * @param fromRevision the first revision to report; 0 to begin with the next change.
     * @param listener     called by one thread at a time. It may block.
     * @return the watch; close it to stop watching.
     */
    public Watch watch(final KeyRange range, final long fromRevision, final WatchListener listener)
    {
        return watches.add(range, fromRevision, false, listener);
    }

    /** As {@link #watch}, but each change also has the previous value of its key: {@link Change#before}. */
    public Watch watchWithOld(final KeyRange range, final long fromRevision, final WatchListener listener)
    {
        return watches.add(range, fromRevision, true, listener);
    }

    /**
     * Creates a lease and keeps it alive. Keys that were put with it are deleted when it ends: when you close it, when
     * this process dies, or when it cannot reach the cluster for longer than the time to live.
     *
     * @param ttl time to live, at least 2 seconds.
     */
    public CompletableFuture<HeldLease> newLease(final Duration ttl)
    {
        return leases.begin(ttl);
    }

    /**
     * Gives access to any lease of the cluster by its id. This is meant for servers, such as gateways, whose clients
     * hold leases. Other applications use {@link #newLease}.
     */
    public LeaseTable leaseTable()
    {
        return new LeaseTable(log);
    }

    /** The highest revision that this object has seen in a response, or 0. The cluster may be ahead. */
    public long lastRevision()
    {
        return log.lastRevision();
    }

    /**
     * The lease that the locks, elections and other recipes of this store share. It is created by the first call, and
     * replaced if it is lost.
     *
     * @return the lease. Do not close it: it ends when the store is closed.
     */
    public CompletableFuture<HeldLease> sharedLease()
    {
        return leases.shared();
    }

    /**
     * Sets the time to live of the {@linkplain #sharedLease shared lease}: if this process dies, others wait that long
     * for its locks. The default is 10 seconds. Call this before you use the first recipe; an existing lease does not
     * change.
     *
     * @param ttl at least 2 seconds.
     * @return this store.
     */
    public Store sharedLeaseTtl(final Duration ttl)
    {
        leases.shareFor(ttl);
        return this;
    }

    /** The time to live of the {@linkplain #sharedLease shared lease}. */
    public Duration sharedLeaseTtl()
    {
        return leases.sharedTtl();
    }

    /**
     * Deletes the history before a revision. The store also compacts automatically; see {@link #keepHistory}.
     *
     * @param revision the oldest one to keep readable.
     */
    public CompletableFuture<Void> compact(final long revision)
    {
        return log.submit(Request.of(Request.COMPACT, revision), (atRevision, in) -> null);
    }

    /**
     * Sets how much history each member keeps in memory, for slow watches and for reads of old revisions. The default
     * is 64 MiB of keys and values. Applies to the whole cluster.
     */
    public CompletableFuture<Void> keepHistory(final long bytes)
    {
        return log.submit(Request.of(Request.KEEP_HISTORY, bytes), (revision, in) -> null);
    }

    /**
     * Raises the limit of values to {@link #MAX_LONG_VALUE_LENGTH}, permanently. The option {@code
     * limits.maxCommandLength} of the members must allow commands of that length.
     */
    public CompletableFuture<Void> allowLongValues()
    {
        return log.submit(Request.of(Request.ALLOW_VALUES, MAX_LONG_VALUE_LENGTH), (revision, in) -> null);
    }

    /**
     * Reads a gateway's users and their permissions. The store does not interpret these bytes.
     *
     * @param known the result of the previous call; an empty array for the first call.
     * @return the same array if nothing has changed; an empty array if there are no users.
     */
    public CompletableFuture<byte[]> users(final byte[] known, final Consistency consistency)
    {
        Objects.requireNonNull(known, "known must not be null");
        Objects.requireNonNull(consistency, "consistency must not be null");
        return log.query(Request.of(Request.USERS, Keyspace.numberOf(known)), consistency, (revision, in) ->
        {
            in.readLong();
            final byte[] users = in.readBytesOrNull();
            return users == null ? known : users;
        });
    }

    /**
     * Replaces the user data that {@link #users} reads.
     *
     * @param next at most {@link #MAX_VALUE_LENGTH} bytes. The first 8 are a big-endian version: one more than the
     *             current one, or 1 if there is none.
     * @return false if another client has replaced the data first.
     */
    public CompletableFuture<Boolean> replaceUsers(final byte[] next)
    {
        Objects.requireNonNull(next, "next must not be null");
        return log.submit(Request.replaceUsers(next), (revision, in) -> in.readBoolean());
    }

    /** Asks the leader how many keys, leases and revisions the store has. */
    public CompletableFuture<StoreStatus> status()
    {
        return status(Consistency.LINEARIZABLE);
    }

    /** Asks a member how many keys, leases and revisions the store has. */
    public CompletableFuture<StoreStatus> status(final Consistency consistency)
    {
        return log.query(new byte[]{Request.STATUS}, consistency, StoreStatus::read);
    }

    /** Asks the leader how much memory the store takes, and how much it may take. */
    public CompletableFuture<StoreCapacity> capacity()
    {
        return capacity(Consistency.LINEARIZABLE);
    }

    /** Asks a member how much memory the store takes, and how much it may take. */
    public CompletableFuture<StoreCapacity> capacity(final Consistency consistency)
    {
        return log.query(new byte[]{Request.STATUS}, consistency, StoreCapacity::new);
    }

    /** The thread of this store, for code built on it. Its tasks must be short and must not block. */
    public ScheduledExecutorService executor()
    {
        return threads.executor();
    }

    /** The threads that call listeners, for code built on this store. Their tasks may block. */
    public Executor listeners()
    {
        return threads.listeners();
    }

    /** The monotonic clock of this store, for code built on it. In a simulation its time is virtual. */
    public NanoClock clock()
    {
        return threads::nowNs;
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed()
    {
        return watches.isClosed();
    }

    /**
     * Closes all watches and leases of this store, and waits up to a second for the cluster to revoke the leases. The
     * log stays open.
     */
    @Override
    public void close()
    {
        if (!isClosed())
        {
            watches.close();
            threads.closeAfter(leases.closeAll());
        }
    }
}

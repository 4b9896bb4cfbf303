// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

import org.agrona.concurrent.NanoClock;

import io.synod.LogOptions;
import io.synod.MachineKind;
import io.synod.NamedLogs;
import io.synod.failure.Reason;
import io.synod.store.Store;
import io.synod.transactions.partition.PartitionKind;
import io.synod.transactions.protocol.Wire;

/**
 * An ordered key-value store whose keys are divided into ranges, with one named log for each. Transactions read and
 * write any keys, and are strictly serializable: each takes effect at one instant between its start and its return.
 * <pre>{@code
 * PartitionedStore bank = PartitionedStore.create(client.logs(), "bank", LogOptions.defaults(), "m").join();
 * bank.transact(tx ->
 * {
 *     long alice = Long.parseLong(tx.get("alice").orElseThrow().text());
 *     long zoe = Long.parseLong(tx.get("zoe").orElseThrow().text());
 *     tx.put("alice", Long.toString(alice - 10));
 *     tx.put("zoe", Long.toString(zoe + 10));
 *     return null;
 * });
 * }</pre>
 * <b>Retries.</b> After a conflict the function runs again, so it must have no other side effects. An attempt that will
 * be retried may read values that never existed together. The result or exception of such an attempt never reaches the
 * caller. A transaction that is started inside the function is aborted with {@link Reason#MISUSE} if it writes.
 * <p>
 * <b>Revisions</b> belong to a partition. The revisions of one key always increase, even across splits and restores, so
 * they can serve as fencing tokens. Revisions of different keys cannot be compared. To watch keys, open a {@link Store}
 * on the log of their {@linkplain #partitions partition}. A split ends such watches with {@link
 * io.synod.store.Refusal#COMPACTED}. There are no leases.
 * <p>
 * Every member needs the artifact {@code synod-partitions}. Clients need the rights {@code append} and {@code read} for
 * the logs whose names start with the store's name and {@code /}, and {@code administer} to create, split and drop.
 * {@link #readSnapshot} needs only {@code read}. Any thread may use a store. It needs no closing, and works until its
 * client or node is closed, also after a restore from a backup.
 */
public final class PartitionedStore
{
    /**
     * The maximum size of a transaction: 256 KiB. The size includes the keys and values that it writes and the bounds
     * of the ranges that it reads, with up to 28 bytes of overhead each.
     */
    public static final int MAX_TRANSACTION_LENGTH = Wire.MAX_TXN_LENGTH;

    /** The maximum number of keys that a transaction reads: 100,000. */
    public static final int MAX_KEYS_READ = 100_000;

    /** The maximum number of keys that the range deletes of a transaction remove from one partition: 100,000. */
    public static final int MAX_KEYS_DELETED = Wire.MAX_KEYS_CLEARED;

    /** How long a transaction may take, with all its retries, unless {@link #withTimeout} is used: 30 seconds. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final StoreClient client;
    private final long timeoutNs;

    private PartitionedStore(final StoreClient client, final long timeoutNs)
    {
        this.client = client;
        this.timeoutNs = timeoutNs;
    }

    /**
     * Creates a store, unless it exists, and splits it at the given keys. It is safe to repeat this call.
     *
     * @param logs      of a client or a node.
     * @param name      a valid name for a log. The partitions are the logs {@code name/partition-N}.
     * @param options the options of each partition's log. This method sets the state machine in them.
     * @param splitKeys the first key of each partition but the first.
     * @return a future that fails with {@link Reason#NO_SUCH_LOG} if a partition of an existing store was dropped or
     *         replaced. Such a partition is never created again. It fails with {@link Reason#LOG_EXISTS} if the store
     *         exists with other options, as for {@link NamedLogs#createIfAbsent}.
     */
    public static CompletableFuture<PartitionedStore> create(
        final NamedLogs logs, final String name, final LogOptions options, final String... splitKeys)
    {
        final List<byte[]> keys = Stream.of(splitKeys).map(PartitionedStore::bytesOf).map(Reads::checked).toList();
        final StoreClient client = new StoreClient(logs, name, ClientEnvironment.real());
        final PartitionedStore store = new PartitionedStore(client, DEFAULT_TIMEOUT.toNanos());
        return StoreAdmin.create(logs, name, options).thenCompose(created -> new StoreAdmin(client).discoverWhole())
            .thenCompose(whole -> keys.stream().reduce(CompletableFuture.<Void>completedFuture(null),
                (before, key) -> before.thenCompose(done -> store.split(key)), (first, second) -> second)
                .thenApply(done -> store));
    }

    /**
     * Returns options for {@link #create} that set how long partitions keep old values for {@linkplain #readSnapshot
     * snapshot reads}. The default is one minute. It cannot be changed later.
     *
     * @param options the other options of each partition's log.
     * @param history from zero to one day. Partitions keep less if heap is short. After a failover or a restart, they
     *                may have only their last 4 MiB of changes.
     */
    public static LogOptions withHistory(final LogOptions options, final Duration history)
    {
        return PartitionKind.withHistory(options, history);
    }

    /**
     * Opens an existing store.
     *
     * @param logs of a client or a node.
     * @param name as passed to {@link #create}.
     * @return a future that fails with {@link Reason#NO_SUCH_LOG} if there is no such store, or if it has lost
     *         partition 0. If it has lost another partition, only transactions on those keys fail.
     */
    public static CompletableFuture<PartitionedStore> open(final NamedLogs logs, final String name)
    {
        return open(new StoreClient(logs, name, ClientEnvironment.real()));
    }

    /**
     * Opens an existing store with your own executor, clock and randomness. Simulations use this.
     *
     * @param logs     of a client, a node or a simulated process.
     * @param name     as passed to {@link #create}.
     * @param executor runs timeouts and retries.
     * @param clock    must be monotonic.
     * @param random   must give each client different numbers.
     */
    public static CompletableFuture<PartitionedStore> open(
        final NamedLogs logs,
        final String name,
        final ScheduledExecutorService executor,
        final NanoClock clock,
        final Random random)
    {
        return open(
            new StoreClient(logs, name, new ClientEnvironment(executor, executor, Runnable::run, clock, random, 0)));
    }

    private static CompletableFuture<PartitionedStore> open(final StoreClient client)
    {
        return new StoreAdmin(client).discover()
            .thenApply(found -> new PartitionedStore(client, DEFAULT_TIMEOUT.toNanos()));
    }

    /**
     * Drops all partitions of a store. If it fails, call it again.
     *
     * @param logs of a client or a node.
     * @param name as passed to {@link #create}.
     */
    public static CompletableFuture<Void> drop(final NamedLogs logs, final String name)
    {
        return StoreAdmin.drop(logs, name);
    }

    /** Returns the partitions' kind of state machine, for simulations. Members find it automatically. */
    public static MachineKind machineKind()
    {
        return new PartitionKind();
    }

    /**
     * Returns the same store with another limit for the duration of transactions and snapshot reads.
     *
     * @param timeout must be positive. It is checked about ten times a second.
     */
    public PartitionedStore withTimeout(final Duration timeout)
    {
        if (timeout.isNegative() || timeout.isZero())
        {
            throw new IllegalArgumentException("timeout=" + timeout + " must be positive");
        }
        return new PartitionedStore(client, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /**
     * Runs a function as a transaction, on the calling thread, and repeats it until it commits. If the function throws,
     * nothing is written, and the exception is rethrown once the store has checked that the function's reads were
     * consistent. An interrupt ends the call like a timeout, and the thread's interrupt status stays set.
     *
     * @param function may run several times.
     * @param <T>      the type of its result.
     * @return the result of the attempt that committed.
     * @throws TransactionAbortedException if the transaction has not taken effect.
     * @throws UnknownTransactionException if the time ran out, or the client was closed, during the commit.
     */
    public <T> T transact(final Function<? super Transaction, T> function)
    {
        Objects.requireNonNull(function, "function must not be null");
        return new BlockingRun<T>().transact(client, timeoutNs, function);
    }

    /**
     * Like {@link #transact}, but never blocks. The function must not block either. Cancelling the future stops further
     * attempts, but not a commit that is in flight. The future's callbacks may block. Closing the client or node waits
     * for the transaction, and reports a failure that the application has not seen.
     *
     * @param function may run several times, on any thread. Its attempt ends when the stage that it returns completes.
     * @param <T>      the type of its result.
     * @return a future that fails with the exceptions of {@link #transact}.
     */
    public <T> CompletableFuture<T> transactAsync(
        final Function<? super AsyncTransaction, ? extends CompletionStage<T>> function)
    {
        Objects.requireNonNull(function, "function must not be null");
        return client.tracker().trackUnordered(
            new TransactionRun<T>(client, timeoutNs, client.environment.callbacks(), function::apply).start());
    }

    /**
     * Runs a function once, on the calling thread, on a consistent snapshot of the whole store. It may read any number
     * of keys, takes no locks, and needs only the right {@code read}. It may have side effects, including transactions.
     * <p>
     * The snapshot contains every transaction that was acknowledged before this call. It contains each transaction
     * wholly or not at all. If it contains a transaction, it also contains all those whose writes that transaction has
     * read or overwritten. However, if two unrelated transactions commit while the snapshot is being opened, it may
     * contain only the later one, while another snapshot contains only the earlier one. Use {@link #transact} if that
     * matters.
     *
     * @param function runs at most once. Its exception is rethrown.
     * @param <T>      the type of its result.
     * @return the function's result.
     * @throws TransactionAbortedException with {@link Reason#TRUNCATED} if a partition no longer has the {@linkplain
     *         #withHistory history} for a read, with {@link Reason#CLUSTER_REPLACED} if a partition was restored or
     *         dropped meanwhile, and with {@link Reason#TIMED_OUT} after the {@linkplain #withTimeout timeout}.
     */
    public <T> T readSnapshot(final Function<? super TransactionReads, T> function)
    {
        Objects.requireNonNull(function, "function must not be null");
        return new BlockingRun<T>().readSnapshot(client, timeoutNs, function);
    }

    /**
     * Like {@link #readSnapshot}, but never blocks. The function must not block either; the future's callbacks may.
     * Cancelling the future fails the function's reads.
     *
     * @param function runs at most once, on any thread. The snapshot ends when the stage that it returns completes.
     * @param <T>      the type of its result.
     * @return a future that fails with the exceptions of {@link #readSnapshot}.
     */
    public <T> CompletableFuture<T> readSnapshotAsync(
        final Function<? super AsyncTransactionReads, ? extends CompletionStage<T>> function)
    {
        Objects.requireNonNull(function, "function must not be null");
        return new SnapshotRun<T>(client, timeoutNs, client.environment.callbacks(), function::apply).start();
    }

    /**
     * Finds out what became of a transaction whose outcome was unknown. If it has not reached its coordinator yet, this
     * call aborts it.
     *
     * @param transactionId from {@link UnknownTransactionException#transactionId}.
     * @return a future that waits until the transaction is decided and its coordinator has a leader.
     * @throws IllegalArgumentException if the text is not the id of a transaction.
     */
    public CompletableFuture<TransactionOutcome> outcome(final String transactionId)
    {
        final CompletableFuture<TransactionOutcome> result = new CompletableFuture<>();
        StoreClient.forward(Commit.parse(client, transactionId).outcome(result::isDone), result);
        return result;
    }

    /**
     * Splits a partition while it is in use, so that a new one starts at a key. While the keys are being copied, they
     * can be read, but transactions that write them wait. Once begun, a split finishes even if this client dies.
     *
     * @param key the first key of the new partition. Nothing happens if a partition already starts there.
     * @return a future that completes when the new partition serves its keys.
     */
    public CompletableFuture<Void> split(final byte[] key)
    {
        return new SplitRun(client, Reads.checked(key)).start();
    }

    /**
     * Like {@link #split(byte[])}.
     *
     * @param key is stored as UTF-8.
     */
    public CompletableFuture<Void> split(final String key)
    {
        return split(bytesOf(key));
    }

    /**
     * Asks all partitions for their status.
     *
     * @param timeout how long to wait for each.
     * @return a future with the partitions in the order of their keys, followed by those whose keys are not known.
     *         A partition that was dropped appears as one that does not respond.
     */
    public CompletableFuture<List<StorePartition>> partitions(final Duration timeout)
    {
        return new StoreAdmin(client).survey(TimeUnit.NANOSECONDS.convert(timeout)).thenApply(StoreSurvey::partitions);
    }

    private static byte[] bytesOf(final String key)
    {
        return key.getBytes(StandardCharsets.UTF_8);
    }
}

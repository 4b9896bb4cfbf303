// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import javax.sql.DataSource;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;

import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.branches.BranchKeys;
import io.synod.branches.BranchTable;
import io.synod.store.HeldLease;
import io.synod.store.Store;

/**
 * Narayana's JTA transaction manager, with its commit decisions in a Synod {@link Store} instead of on a local disk.
 * <pre>{@code
 * SynodXa xa = SynodXa.builder(store, "bank").database("orders", postgres).database("ledger", mariaDb).start();
 * xa.transactionManager().begin();
 * try (Connection orders = xa.dataSource("orders").getConnection();
 *     Connection ledger = xa.dataSource("ledger").getConnection())
 * {
 *     ...
 * }
 * xa.transactionManager().commit();
 * }</pre>
 * A process needs no stable name and no disk. When its lease expires, any other process of the application finishes its
 * transactions. The expired process can no longer decide to commit them.
 * <p>
 * <b>Outcomes.</b> If {@code commit} returns, every branch has committed or will. After a {@link RollbackException},
 * none has or will. A {@link HeuristicMixedException} means that a database has ended a branch on its own, or that the
 * outcome is unknown. While a decision is in flight and the cluster is unreachable, {@code commit} waits, even if it is
 * interrupted; {@link #close} ends the wait. A transaction in one database commits there directly, without Synod.
 * <p>
 * <b>Threads.</b> Any thread may call the methods. Narayana is configured statically, so only one {@code SynodXa} can
 * be open in a class loader, and nothing may use Narayana before the first one starts.
 */
public final class SynodXa implements AutoCloseable
{
    /**
     * The number of lease TTLs after which a foreign branch (one of another application or cluster) is reported. A
     * running application with a similar lease finishes its own branches sooner.
     */
    private static final int FOREIGN_AFTER_TTLS = 3;

    private final Coordinator coordinator;
    private final Offsets offsets;
    private final Housekeeper housekeeper;
    private final Worker housekeeping;
    private final Map<String, Recovery> recoveries = new LinkedHashMap<>();
    private final Map<String, Worker> workers = new LinkedHashMap<>();
    private final Map<String, ConnectionPool> pools = new LinkedHashMap<>();
    private final Map<String, Worker> relays = new LinkedHashMap<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private SynodXa(final Builder builder, final DecisionLog log, final Owner owner)
    {
        coordinator =
            new Coordinator(log, owner, name -> Optional.ofNullable(workers.get(name)).ifPresent(Worker::wake));
        Narayana.connect(coordinator);
        offsets = new Offsets(log.store, log.keys);
        housekeeper = new Housekeeper(coordinator, builder.leaseTtl, Narayana::rename, this::wakeAll);
        housekeeping = new Worker("synod-xa", housekeeper, builder.scanIntervalNs);
        builder.sources.forEach((name, source) ->
        {
            final Recovery recovery = new Recovery(
                coordinator, name, source.get(), builder.leaseTtl.multipliedBy(FOREIGN_AFTER_TTLS), housekeeping::wake);
            recoveries.put(name, recovery);
            workers.put(name, new Worker("synod-xa-recovery-" + name, recovery, builder.scanIntervalNs));
        });
        builder.logs.forEach((name, target) -> relays.put(name, new Worker("synod-xa-relay-" + name,
            new Relay(coordinator, name, target, () -> relays.get(name).wake()), builder.scanIntervalNs)));
        builder.databases.forEach((name, source) -> pools.put(name, new ConnectionPool(name, source,
            builder.untested.contains(name), builder.maxConnections,
            pooled -> new GuardedResource(coordinator, name, pooled.resource, pooled))));
    }

    /**
     * Begins the configuration.
     *
     * @param store keeps the decisions, under the prefix {@code xa/<application>/}. Closing the {@code SynodXa} leaves
     *     it open.
     * @param application the name shared by all processes that recover each other's transactions: up to 64 letters,
     *                    digits, dots, underscores and dashes.
     * @return a builder.
     */
    public static Builder builder(final Store store, final String application)
    {
        return new Builder(Objects.requireNonNull(store, "store must not be null"), new BranchKeys(application));
    }

    /** Narayana's transaction manager. */
    public TransactionManager transactionManager()
    {
        return Narayana.manager();
    }

    /** Narayana's user transaction. */
    public UserTransaction userTransaction()
    {
        return Narayana.userTransaction();
    }

    /** Narayana's synchronization registry. */
    public TransactionSynchronizationRegistry synchronizationRegistry()
    {
        return Narayana.registry();
    }

    /**
     * A pool of connections to a database. A connection that is requested inside a transaction joins the transaction,
     * and is valid until the transaction ends. A connection that is requested outside a transaction is an ordinary
     * connection, and joins no later transaction. A request waits up to 30 seconds for a free connection; {@link
     * DataSource#setLoginTimeout} changes that.
     *
     * @param name as given to {@link Builder#database}.
     * @return the same object for each call.
     */
    public DataSource dataSource(final String name)
    {
        return find(pools, "database", name);
    }

    /**
     * Adds a resource that is not a database, such as a JMS session's, to the current transaction. Call this once for
     * each resource and transaction. Calling {@link Transaction#enlistResource} directly fails, because recovery would
     * not know the resource.
     *
     * @param name     as given to {@link Builder#resource}.
     * @param resource of the connection that will do the work.
     * @throws RollbackException if the transaction can only roll back.
     * @throws SystemException   if the resource cannot start its branch.
     */
    public void enlist(final String name, final XAResource resource) throws RollbackException, SystemException
    {
        find(recoveries, "resource", name);
        if (pools.containsKey(name))
        {
            throw new IllegalArgumentException("'" + name + "' is a database: use dataSource(\"" + name + "\")");
        }
        Objects.requireNonNull(resource, "resource must not be null");
        enlist(new GuardedResource(coordinator, name, resource, GuardedResource.Link.NONE));
    }

    /**
     * Makes the store a resource of the current transaction, for consumer offsets, appends and other changes.
     *
     * @return the same branch for each call in a transaction.
     * @throws RollbackException if the transaction can only roll back.
     * @throws SystemException   if Narayana fails.
     */
    public StoreBranch storeBranch() throws RollbackException, SystemException
    {
        transaction();
        if (Narayana.registry().getResource(this) instanceof StoreBranch branch)
        {
            return branch;
        }
        final StoreResource resource = new StoreResource(coordinator);
        enlist(resource);
        final StoreBranch branch = new StoreBranch(resource, coordinator.log.keys, relays.keySet());
        Narayana.registry().putResource(this, branch);
        return branch;
    }

    private void enlist(final XAResource resource) throws RollbackException, SystemException
    {
        if (!transaction().enlistResource(resource))
        {
            throw new SystemException(resource + " cannot start its branch; Narayana has logged the cause");
        }
    }

    private Transaction transaction() throws SystemException
    {
        final Transaction transaction = Narayana.manager().getTransaction();
        if (transaction == null || isClosed.get())
        {
            throw new IllegalStateException(
                isClosed.get() ? "SynodXa was closed" : "this thread has no transaction: call begin() first");
        }
        return transaction;
    }

    /**
     * Reads a consumer's position, linearizably. Pass it to {@link io.synod.Start#position(LogPosition)} or
     * {@code Assignment.seek}, which check that it belongs to the log and its filter. After a restore of the store, the
     * future fails with {@code CLUSTER_REPLACED} until {@link #mayRepeat} has told the application that records may be
     * repeated.
     *
     * @param consumer as given to {@link StoreBranch#advance(String, LogPosition, LogPosition)}.
     * @return the position that the last committed transaction has set, or sequence 1 if there was none. An offset that
     *         was set as a number yields a position that knows only its sequence.
     */
    public CompletableFuture<LogPosition> position(final String consumer)
    {
        return offsets.position(Objects.requireNonNull(consumer, "consumer must not be null"));
    }

    /**
     * Reads a consumer's offset as a bare number, linearizably. For a Synod log or topic use {@link #position}. After a
     * restore, it fails like that method.
     *
     * @param consumer as given to {@link StoreBranch#advance(String, long, long)}.
     * @return the offset that the last committed transaction has set; 0 if there was none.
     */
    public CompletableFuture<Long> offset(final String consumer)
    {
        return offsets.offset(Objects.requireNonNull(consumer, "consumer must not be null"));
    }

    /**
     * Finds out whether a restore of the store may have reset a consumer's offset. The databases keep their changes, so
     * the consumer would then repeat the records that it handled after the backup. Once this method has returned
     * true, this instance lets the consumer read its position.
     *
     * @param consumer as given to {@link StoreBranch#advance(String, LogPosition, LogPosition)}.
     * @return whether the store was restored, and no transaction has advanced this offset since. That includes a new
     *     consumer, because the store cannot distinguish it from a consumer that is missing in the backup.
     */
    public CompletableFuture<Boolean> mayRepeat(final String consumer)
    {
        return offsets.mayRepeat(Objects.requireNonNull(consumer, "consumer must not be null"));
    }

    /** The name of the application. */
    public String application()
    {
        return coordinator.log.keys.application();
    }

    /** Returns this process's status, without blocking. Its list of branches in doubt may be a scan interval old. */
    public XaStatus status()
    {
        final Owner owner = coordinator.owner();
        final BranchTable table = housekeeper.table();
        final List<XaStatus.InDoubt> inDoubt = table == null ? List.of() :
            table.inDoubt().stream().map(record -> new XaStatus.InDoubt(record.id(), record.resource(),
                record.verdict().name().toLowerCase(Locale.ROOT), table.reason(record),
                Instant.ofEpochMilli(record.sinceMs()), record.detail())).toList();
        return new XaStatus(owner.name(), owner.lease().isHeld(), coordinator.commits.sum(), coordinator.refusals.sum(),
            coordinator.recoveredCommits.sum(), coordinator.recoveredRollbacks.sum(),
            recoveries.keySet().stream().filter(name -> recoveries.get(name).isUnreachable()).toList(), inDoubt);
    }

    private void start()
    {
        coordinator.owner().lease().addListener(this::wakeAll);
        housekeeping.start();
        workers.values().forEach(Worker::start);
        relays.values().forEach(Worker::start);
    }

    private void wakeAll()
    {
        housekeeping.wake();
        workers.values().forEach(Worker::wake);
        relays.values().forEach(Worker::wake);
    }

    private static <T> T find(final Map<String, T> all, final String kind, final String name)
    {
        final T found = all.get(Objects.requireNonNull(name, "name must not be null"));
        if (found == null)
        {
            throw new IllegalArgumentException("no " + kind + " is named '" + name + "'; there are " + all.keySet());
        }
        return found;
    }

    /**
     * Stops recovery, closes the connections and gives up the lease, so that other processes take over at once.
     * Transactions without a decision roll back. So let running transactions finish before this call, and close the
     * store after it.
     */
    @Override
    public void close()
    {
        if (isClosed.compareAndSet(false, true))
        {
            try
            {
                relays.values().forEach(Worker::stop);
                relays.values().forEach(Worker::join);
                coordinator.log.close();
                housekeeping.stop();
                workers.values().forEach(Worker::stop);
                coordinator.owner().lease().close();
                pools.values().forEach(ConnectionPool::close);
                housekeeping.join();
                workers.values().forEach(Worker::join);
            }
            finally
            {
                Narayana.release();
            }
        }
    }

    /** The configuration of a {@link SynodXa}. */
    public static final class Builder
    {
        private static final Duration MIN_TTL = Duration.ofSeconds(2);
        private static final Duration MAX_DURATION = Duration.ofDays(1);

        private final Store store;
        private final BranchKeys keys;
        private final Map<String, XADataSource> databases = new LinkedHashMap<>();
        private final Set<String> untested = new HashSet<>();
        private final Map<String, Supplier<Recovery.Source>> sources = new LinkedHashMap<>();
        private final Map<String, OrderedLog> logs = new LinkedHashMap<>();
        private Duration leaseTtl = Duration.ofSeconds(10);
        private long scanIntervalNs = TimeUnit.SECONDS.toNanos(5);
        private long startTimeoutNs = TimeUnit.SECONDS.toNanos(60);
        private int maxConnections = 16;

        private Builder(final Store store, final BranchKeys keys)
        {
            this.store = store;
            this.keys = keys;
        }

        /**
         * Adds a PostgreSQL or MariaDB database. It need not be reachable yet. For any other database, {@code
         * getConnection} fails; see {@link #untestedDatabase}.
         *
         * @param name   must denote the same database in every process of the application, for as long as branches may
         *               be in doubt.
         * @param source the driver's own data source, not a pool. Its user must be able to list and finish the prepared
         *               transactions of the other processes.
         * @return this builder.
         */
        public Builder database(final String name, final XADataSource source)
        {
            Objects.requireNonNull(source, "source must not be null");
            add(name, () -> new DatabaseSource(source));
            databases.put(name, source);
            return this;
        }

        /**
         * Like {@link #database}, for a database of any kind. Unless it meets the requirements in the manual, it can
         * lose its half of a committed transaction without an error.
         *
         * @return this builder.
         */
        public Builder untestedDatabase(final String name, final XADataSource source)
        {
            database(name, source);
            untested.add(name);
            return this;
        }

        /**
         * Adds a resource that is not a database, for {@link SynodXa#enlist}.
         *
         * @param name    as for {@link #database}.
         * @param connect returns a resource for recovery. It is called again whenever the returned resource has failed,
         *                and should then close the old connection.
         * @return this builder.
         */
        public Builder resource(final String name, final Callable<XAResource> connect)
        {
            Objects.requireNonNull(connect, "connect must not be null");
            add(name, () -> connect::call);
            return this;
        }

        /**
         * Adds a log for {@link StoreBranch#append}.
         *
         * @param name must denote the same log in every process of the application.
         * @param log  stays open when the {@code SynodXa} is closed. It must accept every command that fits into the
         *             store.
         * @return this builder.
         */
        public Builder log(final String name, final OrderedLog log)
        {
            Objects.requireNonNull(log, "log must not be null");
            if (logs.putIfAbsent(BranchKeys.checkName("name", name), log) != null)
            {
                throw new IllegalArgumentException("two logs are named '" + name + "'");
            }
            return this;
        }

        private void add(final String name, final Supplier<Recovery.Source> source)
        {
            if (sources.putIfAbsent(BranchKeys.checkName("name", name), source) != null)
            {
                throw new IllegalArgumentException("two resources are named '" + name + "'");
            }
        }

        /**
         * Sets how long other processes wait before they take over the transactions of an unresponsive process. A
         * process that is paused or cut off for two thirds of this time rolls back its undecided transactions, and
         * continues under a new name.
         *
         * @param ttl 2 seconds to a day; the default is 10 seconds.
         * @return this builder.
         */
        public Builder leaseTtl(final Duration ttl)
        {
            leaseTtl = checked("leaseTtl", ttl, MIN_TTL);
            return this;
        }

        /**
         * Sets how often recovery scans each resource when nothing else triggers a scan. This finds branches that a
         * stalled process prepared after its lease had expired, and applies an operator's decisions.
         *
         * @param interval 10 milliseconds to a day; the default is 5 seconds.
         * @return this builder.
         */
        public Builder scanInterval(final Duration interval)
        {
            scanIntervalNs = checked("scanInterval", interval, Duration.ofMillis(10)).toNanos();
            return this;
        }

        /**
         * Sets how long {@link #start} waits for the cluster.
         *
         * @param timeout 10 milliseconds to a day; the default is 60 seconds.
         * @return this builder.
         */
        public Builder startTimeout(final Duration timeout)
        {
            startTimeoutNs = checked("startTimeout", timeout, Duration.ofMillis(10)).toNanos();
            return this;
        }

        /**
         * Sets the size of each database's pool. Recovery uses one additional connection.
         *
         * @param count at least 1; the default is 16.
         * @return this builder.
         */
        public Builder maxConnections(final int count)
        {
            if (count < 1)
            {
                throw new IllegalArgumentException("maxConnections=" + count + " must be at least 1");
            }
            maxConnections = count;
            return this;
        }

        private static Duration checked(final String what, final Duration value, final Duration min)
        {
            Objects.requireNonNull(value, what + " must not be null");
            if (value.compareTo(min) < 0 || value.compareTo(MAX_DURATION) > 0)
            {
                throw new IllegalArgumentException(what + "=" + value + " must be from " + min + " to " + MAX_DURATION);
            }
            return value;
        }

        /**
         * Registers this process in the store, configures Narayana and starts recovery.
         *
         * @return the running instance; close it before the store.
         * @throws IllegalStateException if the store does not respond or rejects the registration, if another instance
         *                               is open, or if Narayana was used before.
         * @throws InterruptedException  if the thread is interrupted while it waits for the cluster.
         */
        public SynodXa start() throws InterruptedException
        {
            Narayana.take();
            Owner owner = null;
            SynodXa xa = null;
            try
            {
                final DecisionLog log = new DecisionLog(store, keys);
                owner = log.register(leaseTtl, startTimeoutNs);
                xa = new SynodXa(this, log, owner);
                xa.start();
                return xa;
            }
            catch (final ExecutionException | TimeoutException ex)
            {
                final boolean isLate = ex instanceof TimeoutException || ex.getCause() instanceof TimeoutException;
                throw new IllegalStateException("cannot register '" + keys.application() + "' in the store: " +
                    (isLate ? "no response within startTimeout; run 'synod doctor'" : XaErrors.describe(ex)), ex);
            }
            finally
            {
                if (xa == null)
                {
                    Narayana.release();
                    Optional.ofNullable(owner).map(Owner::lease).ifPresent(HeldLease::close);
                }
            }
        }
    }
}

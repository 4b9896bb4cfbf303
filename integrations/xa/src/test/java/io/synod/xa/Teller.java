// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import javax.sql.XADataSource;

import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;

import io.synod.OrderedLog;
import io.synod.node.SynodClient;
import io.synod.store.Store;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * An application process that makes transfers. Its arguments are the members of a cluster, or {@link #FILE_STORE}, and
 * the URLs of both databases. It obeys the lines of its input, ends each answer with "done", and exits at the end of
 * the input.
 */
final class Teller
{
    static final String APPLICATION = "bank";
    static final String FILE_STORE = "file-store";
    static final Duration LEASE = Duration.ofSeconds(2);
    private static final ThreadLocal<Hold> HOLDS = new ThreadLocal<>();

    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, XADataSource> sources = new LinkedHashMap<>();
    private final Semaphore arrivals = new Semaphore(0);
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private volatile boolean isLoading;
    private TransactionManager manager;
    private Bank.Connections connections;
    private SynodXa xa;
    private FileStoreManager fileStore;

    /** Where a thread's transaction stops, and how far it has come. */
    private static final class Hold
    {
        private final Step step;
        private int prepares;
        private int commits;
        private boolean hasArrived;

        Hold(final Step step)
        {
            this.step = step;
        }
    }

    public static void main(final String[] args) throws Exception
    {
        final Teller teller = new Teller();
        teller.start(args[0], args[1], args[2], Boolean.getBoolean("untapped"));
        System.out.println("> done");
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try
        {
            for (String line = in.readLine(); line != null; line = in.readLine())
            {
                teller.obey(line.split(" "));
                System.out.println("> done");
            }
        }
        catch (final Exception ex)
        {
            ex.printStackTrace(System.out);
        }
        System.exit(0);
    }

    private void start(final String members, final String postgres, final String mariaDb, final boolean isUntapped)
        throws Exception
    {
        sources.put(Bank.POSTGRES, Bank.source(postgres));
        sources.put(Bank.MARIADB, Bank.source(mariaDb));
        sources.replaceAll((name, source) -> isUntapped ? source : Taps.resources(source, this::aroundResource));
        if (FILE_STORE.equals(members))
        {
            fileStore = new FileStoreManager("decisions", sources);
            manager = fileStore.manager();
            connections = fileStore;
            return;
        }
        final SynodClient client = SynodClient.builder(members).connect();
        final SynodXa.Builder builder = SynodXa.builder(
            Store.on(isUntapped ? client : Taps.tap(OrderedLog.class, client, this::aroundLog)), APPLICATION);
        sources.forEach(builder::database);
        xa = builder.leaseTtl(LEASE).start();
        manager = xa.transactionManager();
        connections = database -> xa.dataSource(database).getConnection();
    }

    private void obey(final String[] words) throws Exception
    {
        switch (words[0])
        {
            case "hold" -> hold(Integer.parseInt(words[1]), Arrays.stream(words).skip(2).map(Step::valueOf).toList());
            case "go" -> gate.countDown();
            case "load" -> load(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
            case "finish" ->
            {
                isLoading = false;
                for (final Thread thread : threads)
                {
                    thread.join();
                }
                threads.clear();
            }
            case "status" -> System.out.println("> " + xa.status().isRegistered() + " " + xa.status().process());
            case "recover" -> fileStore.recover();
            default -> throw new IllegalArgumentException(words[0]);
        }
    }

    /** Starts a transfer on each account, and returns when each waits at its step. */
    private void hold(final int first, final List<Step> steps) throws InterruptedException
    {
        gate = new CountDownLatch(1);
        for (int i = 0; i < steps.size(); i++)
        {
            final int account = first + i;
            final Step step = steps.get(i);
            start(() ->
            {
                String outcome;
                int tries = 0;
                do
                {
                    // On a busy machine the short lease may be lost before the step is reached.
                    HOLDS.set(new Hold(step));
                    Await.pause(20L * tries++);
                    outcome = transfer(account);
                }
                while (!HOLDS.get().hasArrived && outcome.startsWith("rolled-back"));
                System.out.println("> " + account + " " + outcome);
            });
        }
        arrivals.acquire(steps.size());
    }

    /** Starts a thread for each account that repeats transfers, and at the end prints how many have committed. */
    private void load(final int first, final int count)
    {
        isLoading = true;
        IntStream.range(first, first + count).forEach(account -> start(() ->
        {
            long commits = 0;
            while (isLoading)
            {
                commits += "committed".equals(transfer(account)) ? 1 : 0;
            }
            System.out.println("> " + account + " " + commits);
        }));
    }

    private void start(final Runnable task)
    {
        threads.add(new Thread(task));
        threads.get(threads.size() - 1).start();
    }

    private String transfer(final int account)
    {
        try
        {
            manager.setTransactionTimeout(600);
            manager.begin();
            try
            {
                Bank.transfer(connections, account);
            }
            catch (final SQLException ex)
            {
                manager.rollback();
                return "rolled-back";
            }
            manager.commit();
            return "committed";
        }
        catch (final RollbackException ex)
        {
            return "rolled-back";
        }
        catch (final Exception ex)
        {
            ex.printStackTrace(System.out);
            return ex.getClass().getSimpleName();
        }
    }

    private Object aroundResource(final String method, final Callable<Object> call) throws Exception
    {
        final Hold hold = HOLDS.get();
        final boolean isPrepare = "prepare".equals(method);
        if (hold == null || !isPrepare && !"commit".equals(method))
        {
            return call.call();
        }
        final boolean isFirst = (isPrepare ? hold.prepares++ : hold.commits++) == 0;
        if (isFirst)
        {
            reach(isPrepare ? Step.BEFORE_PREPARE : Step.DECIDED);
        }
        if (isPrepare)
        {
            final Object vote = call.call();
            reach(isFirst ? Step.ONE_PREPARED : Step.BOTH_PREPARED);
            return vote;
        }
        try
        {
            return call.call();
        }
        finally
        {
            // The commit fails if this process has stalled beyond its lease, and another one has committed the branch.
            reach(isFirst ? Step.ONE_COMMITTED : Step.BOTH_COMMITTED);
        }
    }

    private Object aroundLog(final String method, final Callable<Object> call) throws Exception
    {
        if (HOLDS.get() == null || !"submit".equals(method))
        {
            return call.call();
        }
        reach(Step.DECISION_UNSENT);
        final Object future = call.call();
        reach(Step.DECISION_SENT);
        return future;
    }

    private void reach(final Step step) throws InterruptedException
    {
        final Hold hold = HOLDS.get();
        if (hold.step == step && !hold.hasArrived)
        {
            hold.hasArrived = true;
            arrivals.release();
            gate.await();
        }
    }
}

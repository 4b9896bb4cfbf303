// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.RecoveryReport;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.Transaction;

/**
 * A workload that transfers money between accounts in a partitioned store. Each transfer also writes a receipt, and the
 * audit checks the balances against the receipts.
 */
public final class Bank implements Workload
{
    public static final String STORE = "bank";
    /** A transfer writes to any of the store's logs. */
    public static final String LOGS = STORE + "/";

    static final Grant GRANT = new Grant(STORE, "--may append,read --logs " + LOGS);

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public void create(final Application application, final NamedLogs logs) throws Exception
    {
        PartitionedStore.create(logs, STORE, LogOptions.defaults(), "m").get(2, TimeUnit.MINUTES);
    }

    /** The name of a random account: one letter. */
    public static String anyAccount(final Random random)
    {
        return Character.toString('a' + random.nextInt(26));
    }

    @Override
    public List<String> logs()
    {
        return List.of(LOGS);
    }

    @Override
    public void start(final Application application)
    {
        final Random random = new Random(Application.setting("instance").hashCode());
        final AtomicReference<PartitionedStore> opened = new AtomicReference<>();
        application.run(STORE, () ->
        {
            // A store works until its client is closed, so this task never opens it again.
            if (opened.get() == null)
            {
                opened.set(Application.await(PartitionedStore.open(application.client(GRANT).logs(), STORE)));
            }
            while (true)
            {
                final String id = application.newId();
                final String from = anyAccount(random);
                final String to = anyAccount(random);
                Application.write(STORE, id, LOGS, () -> opened.get().transact(tx ->
                {
                    add(tx, from, -1);
                    add(tx, to, 1);
                    tx.put(from + "/" + id, to);
                    return id;
                }));
            }
        });
    }

    private static void add(final Transaction tx, final String account, final long amount)
    {
        tx.put(account, Long.toString(tx.get(account).map(found -> Long.parseLong(found.text())).orElse(0L) + amount));
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        final PartitionedStore bank = Application.await(PartitionedStore.open(auditor.logs(), STORE));
        final Map<Boolean, List<String>> ids = checkedReceipts(bank.transact(tx -> tx.list(KeyRange.all()))).stream()
            .collect(Collectors.partitioningBy(id -> id.endsWith(BankReports.ADDS)));
        return Map.of(STORE, ids.get(false), BankReports.ADDS, ids.get(true));
    }

    /** Each transfer that is applied only in part leaves one account wrong by one unit. */
    @Override
    public void correct(final SynodClient auditor, final RecoveryReport report) throws Exception
    {
        final Map<String, Long> corrected =
            Application.await(PartitionedStore.open(auditor.logs(), STORE)).transact(tx ->
            {
                final Map<String, Long> unexplained = unexplainedBalances(tx.list(KeyRange.all()));
                unexplained.forEach((account, amount) -> add(tx, account, -amount));
                return unexplained;
            });
        if (corrected.values().stream().mapToLong(Math::abs).sum() > report.partialTransactionsOf(STORE))
        {
            Event.VIOLATION.report("more transfers are applied in part than the report lists", corrected);
        }
    }

    /**
     * Returns the ids of the receipts, given all keys of the store. Reports a violation if the balances do not match
     * the receipts.
     */
    static List<String> checkedReceipts(final List<KeyValue> keys)
    {
        final Map<String, Long> unexplained = unexplainedBalances(keys);
        if (!unexplained.isEmpty())
        {
            Event.VIOLATION.report("the bank's balances differ from its receipts", unexplained);
        }
        return keys.stream().map(KeyValue::key).filter(key -> key.length() > 1).map(key -> key.substring(2)).toList();
    }

    private static Map<String, Long> unexplainedBalances(final List<KeyValue> keys)
    {
        final Map<String, Long> unexplained = new TreeMap<>();
        for (final KeyValue found : keys)
        {
            final String account = found.key().substring(0, 1);
            if (found.key().equals(account))
            {
                unexplained.merge(account, Long.parseLong(found.text()), Long::sum);
            }
            else
            {
                unexplained.merge(account, 1L, Long::sum);
                unexplained.merge(found.text(), -1L, Long::sum);
            }
        }
        unexplained.values().removeIf(amount -> amount == 0);
        return unexplained;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.node.SynodClient;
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

    static final Grant GRANT = new Grant(STORE, "--may append,read --logs " + STORE + "/");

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
                Application.write(STORE, id, STORE, () -> opened.get().transact(tx ->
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
        return Map.of(STORE, checkedReceipts(bank.transact(tx -> tx.list(KeyRange.all()))));
    }

    /**
     * Returns the ids of the receipts, given all keys of the store. Reports a violation if the balances do not match
     * the receipts.
     */
    static List<String> checkedReceipts(final List<KeyValue> keys)
    {
        final Map<String, Long> unexplained = new TreeMap<>();
        final List<String> ids = new ArrayList<>();
        for (final KeyValue found : keys)
        {
            final String account = found.key().substring(0, 1);
            if (found.key().equals(account))
            {
                unexplained.merge(account, Long.parseLong(found.text()), Long::sum);
            }
            else
            {
                ids.add(found.key().substring(2));
                unexplained.merge(account, 1L, Long::sum);
                unexplained.merge(found.text(), -1L, Long::sum);
            }
        }
        unexplained.values().removeIf(amount -> amount == 0);
        if (!unexplained.isEmpty())
        {
            Event.VIOLATION.report("the bank's balances differ from its receipts", unexplained);
        }
        return ids;
    }
}

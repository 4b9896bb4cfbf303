// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;
import java.util.Random;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.transactions.PartitionedStore;
import io.synod.transactions.Transaction;

/**
 * Runs the advanced store features against the {@link Bank}'s store. Its transfers use atomic
 * adds, reverse scans and range deletes. Its reports use snapshot reads with read-only credentials.
 */
public final class BankReports implements Workload
{
    /** The stream of its transfers, and the end of their ids. */
    static final String ADDS = "bank-adds";

    private static final Grant READER = new Grant("bank-reader", "--may read --logs " + Bank.STORE + "/");

    private interface Step
    {
        void run(PartitionedStore bank) throws Exception;
    }

    @Override
    public List<Grant> grants()
    {
        return List.of(READER);
    }

    @Override
    public List<String> logs()
    {
        return List.of(Bank.LOGS);
    }

    @Override
    public void start(final Application application)
    {
        final Random random = new Random(Application.setting("instance").hashCode() + 1L);
        repeat(application, ADDS, Bank.GRANT, bank ->
        {
            final String id = application.newId() + "-" + ADDS;
            final String from = Bank.anyAccount(random);
            final String to = Bank.anyAccount(random);
            Application.write(ADDS, id, Bank.LOGS, () -> bank.transact(tx -> transfer(tx, from, to, id)));
        });
        repeat(application, "bank-reports", READER, bank ->
        {
            Thread.sleep(1_000);
            Bank.checkedReceipts(bank.readSnapshot(reads -> reads.stream(KeyRange.all()).toList()));
        });
    }

    /** Makes one transfer. Also deletes and rewrites some receipts of the paying account; none may be lost. */
    private static String transfer(final Transaction tx, final String from, final String to, final String id)
    {
        final KeyRange range = KeyRange.prefix(from + "/");
        final List<KeyValue> receipts = tx.listReverse(range, 20);
        if (!receipts.isEmpty())
        {
            tx.delete(range.after(receipts.get(receipts.size() - 1).key()));
            receipts.forEach(receipt -> tx.put(receipt.key(), receipt.value()));
        }
        tx.add(from, -1);
        tx.add(to, 1);
        tx.put(from + "/" + id, to);
        return id;
    }

    private static void repeat(final Application application, final String task, final Grant grant, final Step step)
    {
        application.run(task, () ->
        {
            final PartitionedStore bank =
                Application.await(PartitionedStore.open(application.client(grant).logs(), Bank.STORE));
            while (true)
            {
                try
                {
                    step.run(bank);
                }
                catch (final SynodException ex)
                {
                    // After these two, the manual says to repeat a snapshot read with the same handle.
                    if (ex.reason() == Reason.CLUSTER_REPLACED)
                    {
                        application.task(task).stop(ex);
                    }
                    else if (ex.reason() != Reason.TRUNCATED || task.equals(ADDS))
                    {
                        throw ex;
                    }
                }
            }
        });
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor)
    {
        // The bank's audit covers these transfers.
        return Map.of();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;

import io.synod.store.engine.Keyspace;
import io.synod.store.engine.Lease;
import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;

/** Runs a transaction in three passes: choose the branches, check that every step can run, and apply the steps. */
final class TxnRunner
{
    /**
     * The most range operations in a transaction. This limit affects the outcome of replicated commands, so it must
     * never change.
     */
    private static final int MAX_RANGES = 128;

    /** The chosen branch of a transaction, and the chosen branches of its nested transactions. */
    private record Branch(boolean isMet, List<Op> steps, List<Branch> inside)
    {
    }

    private final Keyspace keyspace;
    private final Reader reader;
    /** The number of changes that the current transaction has made. */
    private int changes;

    TxnRunner(final Keyspace keyspace)
    {
        this.keyspace = keyspace;
        reader = new Reader(keyspace);
    }

    /** Runs a transaction and writes its result. Throws {@link Refused} if it cannot run; nothing has changed then. */
    void run(final Txn txn, final FieldWriter answer)
    {
        final int ranges = rangesIn(txn);
        if (ranges > MAX_RANGES)
        {
            throw new Refused(Refusal.LIMIT, keyspace.revision(), "a transaction with " + ranges + " steps and " +
                "conditions on key ranges exceeds the limit of " + MAX_RANGES + ": split it into several");
        }
        final Branch branch = choose(txn);
        check(branch);
        changes = 0;
        run(branch, answer);
    }

    /** Counts the steps and conditions of both branches that may scan many keys. */
    private static int rangesIn(final Txn txn)
    {
        int count = 0;
        for (final Condition condition : txn.conditions)
        {
            count += condition.range.isSingleKey() ? 0 : 1;
        }
        for (final boolean isMet : new boolean[]{true, false})
        {
            for (final Op step : txn.steps(isMet))
            {
                count += step instanceof Txn inside ? rangesIn(inside) :
                    step instanceof Read read && !read.range.isSingleKey() ||
                        step instanceof Delete delete && !delete.range.isSingleKey() ? 1 : 0;
            }
        }
        return count;
    }

    private Branch choose(final Txn outer)
    {
        boolean isMet = true;
        for (final Condition condition : outer.conditions)
        {
            isMet = isMet && isMet(condition);
        }
        final List<Op> steps = outer.steps(isMet);
        final List<Branch> inside = new ArrayList<>();
        for (final Op step : steps)
        {
            if (step instanceof Txn txn)
            {
                inside.add(choose(txn));
            }
        }
        return new Branch(isMet, steps, inside);
    }

    private boolean isMet(final Condition condition)
    {
        if (condition.range.isSingleKey())
        {
            final Version version = keyspace.get(condition.range.from);
            return version == null ? condition.isMetWithoutKey() : condition.isMet(version);
        }
        final boolean[] isEmpty = {true};
        final boolean isMet = keyspace.scan(condition.range.from, condition.range.limit, 0, version ->
        {
            isEmpty[0] = false;
            return condition.isMet(version);
        });
        return isEmpty[0] ? condition.isMetWithoutKey() : isMet;
    }

    private void check(final Branch branch)
    {
        for (final Op step : branch.steps)
        {
            if (step instanceof Put put)
            {
                check(put);
            }
            else if (step instanceof Add add)
            {
                checkLengths(add.key.length, 0);
            }
            else if (step instanceof Read read)
            {
                reader.check(read.revision);
            }
        }
        branch.inside.forEach(this::check);
    }

    private void check(final Put put)
    {
        checkLengths(put.key.length + (put.isInOrder() ? Keys.ORDER_LENGTH : 0), put.value.length);
        if (put.lease != 0 && !accepts(keyspace.leases().get(put.lease), put.key))
        {
            throw new Refused(Refusal.NO_LEASE, keyspace.revision(), "lease " + put.lease +
                " does not exist, or has ended");
        }
        if ((put.keepsValue() || put.keepsLease()) && keyspace.get(put.key) == null)
        {
            throw new Refused(Refusal.NO_KEY, keyspace.revision(), "the key '" + Keys.text(put.key) +
                "' does not exist, so it has nothing to keep");
        }
    }

    /**
     * Whether a key may be put with this lease. A lease that was restored from a backup allows only updates of its
     * existing keys.
     */
    private boolean accepts(final Lease lease, final byte[] key)
    {
        final Version old = lease == null || lease.isRenewable() ? null : keyspace.get(key);
        return lease != null && (lease.isRenewable() || old != null && old.lease() == lease.id());
    }

    private void checkLengths(final int keyLength, final int valueLength)
    {
        final int longest = Math.max(Store.MAX_VALUE_LENGTH, keyspace.longestValue());
        if (keyLength == 0 || keyLength > Store.MAX_KEY_LENGTH || valueLength > longest)
        {
            throw new Refused(Refusal.LIMIT, keyspace.revision(), "a key may have 1 to " + Store.MAX_KEY_LENGTH +
                " bytes and a value " + longest + ", not " + keyLength + " and " + valueLength);
        }
    }

    private void run(final Branch branch, final FieldWriter answer)
    {
        writeHead(answer, branch.isMet, false, branch.steps.size());
        answer.writeInt(0);
        answer.writeInt(branch.steps.size());
        int inside = 0;
        for (final Op step : branch.steps)
        {
            if (step instanceof Txn)
            {
                run(branch.inside.get(inside), answer);
                inside++;
            }
            else if (step instanceof Put put)
            {
                put(put, answer);
            }
            else if (step instanceof Add add)
            {
                add(add, answer);
            }
            else if (step instanceof Delete delete)
            {
                delete(delete, answer);
            }
            else
            {
                reader.read((Read)step, Integer.MAX_VALUE, answer);
            }
        }
    }

    static void writeHead(
        final FieldWriter answer, final boolean succeeded, final boolean hasMore, final long count)
    {
        answer.writeBoolean(succeeded);
        answer.writeBoolean(hasMore);
        answer.writeLong(count);
    }

    private void put(final Put put, final FieldWriter answer)
    {
        // This transaction gets the next revision.
        final byte[] key =
            put.isInOrder() ? Keys.inOrder(put.key, keyspace.revision() + 1, changes) : put.key;
        final boolean needsOld = put.returnsOld() || put.keepsValue() || put.keepsLease();
        final Version old = needsOld ? keyspace.get(key) : null;
        // An earlier step of this transaction may have deleted the key whose value or lease was to be kept.
        final byte[] value = put.keepsValue() && old != null ? old.value() : put.value;
        final long lease = put.keepsLease() && old != null ? old.lease() : put.lease;
        final Version next = keyspace.put(key, value, lease);
        changes++;
        writeKey(answer, true, put.isInOrder() ? next : put.returnsOld() ? old : null);
    }

    /** Writes the result of a single-key step. {@code version} may be null. */
    private static void writeKey(final FieldWriter answer, final boolean succeeded, final Version version)
    {
        writeHead(answer, succeeded, false, 1);
        answer.writeInt(version == null ? 0 : 1);
        if (version != null)
        {
            KeyValue.write(answer, version, true);
        }
        answer.writeInt(0);
    }

    private void add(final Add add, final FieldWriter answer)
    {
        final Version old = keyspace.get(add.key);
        final byte[] sum = add.addTo(old == null ? null : old.value());
        if (sum == null)
        {
            writeKey(answer, false, old);
            return;
        }
        changes++;
        writeKey(answer, true, keyspace.put(add.key, sum, old == null ? 0 : old.lease()));
    }

    private void delete(final Delete delete, final FieldWriter answer)
    {
        final List<Version> found = new ArrayList<>();
        keyspace.scan(delete.range.from, delete.range.limit, 0, version ->
        {
            found.add(version);
            return delete.maxCount == 0 || found.size() < delete.maxCount;
        });
        found.forEach(version -> keyspace.delete(version.key()));
        changes += found.size();
        writeHead(answer, true, false, found.size());
        answer.writeInt(delete.returnsOld ? found.size() : 0);
        if (delete.returnsOld)
        {
            found.forEach(version -> KeyValue.write(answer, version, true));
        }
        answer.writeInt(0);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.branches;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.store.Condition;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.Txn;

/** One revision of an application's XA data in the store: its live processes and its branch records. */
public final class BranchTable
{
    /** The results of {@link #reason} for branches that need attention. */
    public static final List<String> REASONS =
        List.of("committing", "unclaimed", "unreachable", "attached", "failed", "restored", "foreign", "heuristic");
    /** A live process's commit is not reported as in doubt until it has taken this long. */
    private static final long NORMAL_COMMIT_MS = 5000;

    private final BranchKeys keys;
    private final long readAtMs = System.currentTimeMillis();
    private final Set<String> owners = new HashSet<>();
    private final Map<String, BranchRecord> records = new LinkedHashMap<>();
    private final Map<String, KeyValue> values = new HashMap<>();

    private BranchTable(final BranchKeys keys, final List<KeyValue> all)
    {
        this.keys = keys;
        final String ownerPrefix = keys.owner("");
        final String branchPrefix = keys.branch("");
        final String foreignPrefix = keys.foreign("");
        for (final KeyValue value : all)
        {
            final String key = value.key();
            values.put(key, value);
            if (key.startsWith(ownerPrefix))
            {
                owners.add(key.substring(ownerPrefix.length()));
            }
            else if (key.startsWith(branchPrefix) || key.startsWith(foreignPrefix))
            {
                final boolean isForeign = key.startsWith(foreignPrefix);
                final String id = key.substring((isForeign ? foreignPrefix : branchPrefix).length());
                records.putIfAbsent(id, BranchRecord.parse(id, isForeign, value.value()));
            }
        }
    }

    /** Reads the table, linearizably. */
    public static CompletableFuture<BranchTable> read(final Store store, final BranchKeys keys)
    {
        return store.list(KeyRange.prefix(keys.table())).thenApply(all -> new BranchTable(keys, all));
    }

    public BranchKeys keys()
    {
        return keys;
    }

    /** The number of live processes. */
    public int owners()
    {
        return owners.size();
    }

    public boolean isLive(final String owner)
    {
        return owners.contains(owner);
    }

    public Collection<BranchRecord> records()
    {
        return records.values();
    }

    /** Returns null if the branch has no record. */
    public BranchRecord record(final String id)
    {
        return records.get(id);
    }

    public long created(final String id)
    {
        return values.get(keys.of(record(id))).created();
    }

    /** See {@link BranchKeys#purged}; 0 if nothing was purged. */
    public long purged()
    {
        final KeyValue value = values.get(keys.purged());
        return value == null ? 0 : Long.parseLong(value.text());
    }

    /** Returns the condition that a key has not changed, or been created, since this table was read. */
    public Condition isUnchanged(final String key)
    {
        final KeyValue value = values.get(key);
        return Condition.isUnchanged(key, value == null ? 0 : value.revision());
    }

    /** Returns a store transaction that writes a record, unless the stored one changed after this table was read. */
    public Txn replace(final BranchRecord record)
    {
        final String key = keys.of(record);
        return Txn.when(isUnchanged(key)).then(Op.put(key, record.toBytes()));
    }

    /** Returns a store transaction that deletes an existing record, unless it changed after this table was read. */
    public Txn remove(final String id)
    {
        final String key = keys.of(record(id));
        return Txn.when(isUnchanged(key)).then(Op.delete(key));
    }

    /** The records that need attention, oldest first. */
    public List<BranchRecord> inDoubt()
    {
        return records.values().stream()
            .filter(record -> record.state() != State.FINISHED && record.state() != State.DISMISSED)
            .filter(record -> !isCommitting(record) || readAtMs - record.sinceMs() >= NORMAL_COMMIT_MS)
            .sorted(Comparator.comparingLong(BranchRecord::sinceMs))
            .toList();
    }

    private boolean isCommitting(final BranchRecord record)
    {
        return record.state() == State.PENDING && record.verdict() == Verdict.COMMIT && isLive(record.owner());
    }

    /** Why a record exists: one of {@link #REASONS}, "dismissed" or "finished". */
    public String reason(final BranchRecord record)
    {
        if (record.state() != State.PENDING)
        {
            return record.state().name().toLowerCase(Locale.ROOT);
        }
        if (record.verdict() == Verdict.UNKNOWN)
        {
            return record.isForeign() ? "foreign" : "restored";
        }
        return isCommitting(record) ? "committing" : "unclaimed";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the store and in the locks on it, which programs in the simulator must find: {@link StoreSeeds}. */
final class StoreMutants
{
    private static final String KEEPER = "store/LeaseKeeper.java";
    private static final String GROUP = "store/WatchGroup.java";
    private static final String LIMIT = "store/StoreLimit.java";
    private static final String SPACE = "store/engine/Keyspace.java";
    private static final String WAITER = "recipes/Waiter.java";

    static final List<Mutant> LOCKS = List.of(
        Mutant.of("Leases end by the wall clock of the leader", "store.md, leases", "store/engine/LeaseClock.java",
            "Math.max(0, Math.min(timeNs - replicatedNs, MAX_STEP_NS))",
            "Math.max(0, timeNs - replicatedNs)"),
        Mutant.of("A holder counts its lease from the answer", "store.md, leases", KEEPER,
            "                lease.onRenewed(askedNs);",
            "                lease.onRenewed(nowNs());"),
        Mutant.of("A waiter has the lock though its own lease may have ended", "recipes.md, locks", WAITER,
            "    private void begin()\n    {\n        if (lease.isHeld())",
            "    private void begin()\n    {\n        if (!granted.isDone())"),
        Mutant.of("Whoever waits does not hear of those who leave while it joins", "recipes.md, locks", WAITER,
            "store.watch(through(before.get(0).key(), last), revision + 1, this)",
            "store.watch(through(before.get(0).key(), last), 0, this)"),
        Mutant.of("Whoever waits takes its turn as soon as somebody ahead has gone", "recipes.md, locks", WAITER,
            "before.size() == ahead.size()",
            "before.size() <= ahead.size()"),
        Mutant.of("A release that has failed is not tried again", "recipes.md, locks", WAITER,
            "retry(this::delete, thrown)",
            "onLeft()"),
        Mutant.of("Whoever has a lock again has the same fencing token", "recipes.md, locks", WAITER,
            "return ownKey.created();",
            "return lease.id();"));

    static final List<Mutant> WATCHES = List.of(
        Mutant.of("A watch loses a change when it joins those that are up to date", "store.md, watches", GROUP,
            "        for (final Watch watch : asked)",
            "        for (final Watch watch : List.copyOf(joining))"),
        Mutant.of("Of many watched ranges only the first ones are asked for", "store.md, watches",
            "store/KeyRange.java",
            "map(range -> range.limit).max(",
            "map(range -> range.limit).min("));

    static final List<Mutant> ROOMS = List.of(
        Mutant.of("A put is refused only when the store takes twice its limit", "store.md, limits", LIMIT,
            "return share().isReached() && CommandCost",
            "return share().used() >= 2 * share().limit() && CommandCost"),
        Mutant.of("Without room, deletes are refused too", "store.md, limits", LIMIT,
            "return share().isReached() && CommandCost.mayGrow(new MessageReader(buffer, offset, length)) ?",
            "return share().isReached() ?"),
        Mutant.of("Of a transaction only the part is looked at that is done if the conditions hold",
            "store.md, limits", "store/CommandCost.java",
            "Txn.read(in, 1).everyStep()",
            "Txn.read(in, 1).steps(true).stream()"));

    static final List<Mutant> OWNERS = List.of(
        Mutant.of("A client with a prefix uses any lease", "store.md, leases", "store/Tenant.java",
            "return lease.owner().equals(name);",
            "return !name.isEmpty();"),
        Mutant.of("A snapshot loses the owners of leases", "store.md, leases", "store/engine/KeyspaceView.java",
            "lease.isRenewable(), lease.owner());",
            "lease.isRenewable(), null);"));

    static final List<Mutant> RESTORED_LOCKS = List.of(
        Mutant.of("Revisions and leases go on from the backup", "protocol-truncation.md 10, restored", SPACE,
            "now > revision ? now : revision + RESTORED_GAP",
            "now > revision ? revision : revision"),
        Mutant.of("Leases of before a restore are renewed", "store.md, after a restore", "store/engine/Leases.java",
            "clock.nowNs() + lease.ttlNs(), false)",
            "clock.nowNs() + lease.ttlNs(), true)"),
        Mutant.of("Leases of before a restore end at once", "store.md, after a restore", "store/engine/Leases.java",
            "clock.nowNs() + lease.ttlNs(), false)",
            "clock.nowNs(), false)"),
        Mutant.of("The first leader of a restored cluster begins with a no-op", "protocol-truncation.md 10, restored",
            "replica/Leader.java",
            "isFirstAfterBackup() ? EntryKind.RESTORED : EntryKind.NO_OP",
            "EntryKind.NO_OP"));

    static final List<Mutant> RESTORED_WATCHES = List.of(
        Mutant.of("A watch goes on behind a restore", "store.md, after a restore", SPACE,
            "        firstRevision = revision;",
            "        firstRevision = FIRST_REVISION;"));

    private StoreMutants()
    {
    }
}

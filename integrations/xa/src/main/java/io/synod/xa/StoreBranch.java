// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.synod.branches.BranchKeys;
import io.synod.store.Condition;
import io.synod.store.Op;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The part of a JTA transaction that changes the store: {@link SynodXa#storeBranch}. Nothing is sent before the commit.
 * Then the conditions are checked and the operations run in the store transaction that logs the decision, so this
 * branch holds no locks and is never in doubt. If a condition does not hold, the whole JTA transaction rolls back.
 * <p>
 * Other clients can see these changes a moment before the databases have committed theirs.
 */
public final class StoreBranch
{
    private final StoreResource resource;
    private final BranchKeys keys;
    private final Set<String> logs;
    /** The offsets that this branch advances, each with its latest value. */
    private final Map<String, Long> offsets = new HashMap<>();

    StoreBranch(final StoreResource resource, final BranchKeys keys, final Set<String> logs)
    {
        this.logs = logs;
        this.resource = resource;
        this.keys = keys;
    }

    /**
     * Advances a consumer's offset, if it still has the expected value at the commit. So of two processes that handle
     * the same record, only one commits. Resume from {@link SynodXa#offset} after a start and after a failed commit.
     *
     * @param consumer any name, for example of a group and a partition.
     * @param from     the current offset; 0 for a consumer that has none yet.
     * @param to       the new offset, usually the sequence after the last record handled; above {@code from}.
     * @return this branch.
     */
    public synchronized StoreBranch advance(final String consumer, final long from, final long to)
    {
        final String key = keys.offset(Objects.requireNonNull(consumer, "consumer must not be null"));
        final Long earlier = offsets.get(consumer);
        if (from < 0 || to <= from || earlier != null && earlier != from)
        {
            throw new IllegalArgumentException("the offset of '" + consumer + "' cannot advance from " + from + " to " +
                to + (earlier == null ? "" : ": this transaction has advanced it to " + earlier));
        }
        // Conditions see the state before the transaction, so only the first advance has one.
        resource.add(
            earlier != null ? List.of() :
                List.of(from == 0 ? Condition.isMissing(key) : Condition.hasValue(key, text(from))),
            List.of(Op.put(key, text(to))));
        offsets.put(consumer, to);
        return this;
    }

    /**
     * Appends a command to a log if, and only if, the transaction commits. The command is stored with the decision, and
     * a process of the application appends it shortly afterwards, in commit order.
     * <p>
     * <b>It is appended at least once.</b> If that process dies, stalls or loses its session during the append, the
     * command is repeated. Put a unique id in commands that must not take effect twice.
     *
     * @param log     as given to {@link SynodXa.Builder#log}.
     * @param command is copied. All of a transaction's commands together must fit into one store transaction.
     * @return this branch.
     */
    public StoreBranch append(final String log, final byte[] command)
    {
        if (!logs.contains(Objects.requireNonNull(log, "log must not be null")))
        {
            throw new IllegalArgumentException("no log is named '" + log + "'; SynodXa.Builder.log has added " + logs);
        }
        Objects.requireNonNull(command, "command must not be null");
        return add(Op.put(keys.outbox(log), command.clone()).inOrder());
    }

    /**
     * Makes the commit depend on a condition, for example that a lock is still held.
     *
     * @param condition sees the store as it is before this branch's operations.
     * @return this branch.
     */
    public StoreBranch require(final Condition condition)
    {
        resource.add(List.of(Objects.requireNonNull(condition, "condition must not be null")), List.of());
        return this;
    }

    /**
     * Runs an operation if, and only if, the transaction commits.
     *
     * @param op runs after those added before; its result is discarded.
     * @return this branch.
     */
    public StoreBranch add(final Op op)
    {
        resource.add(List.of(), List.of(Objects.requireNonNull(op, "op must not be null")));
        return this;
    }

    private static byte[] text(final long offset)
    {
        return Long.toString(offset).getBytes(UTF_8);
    }
}

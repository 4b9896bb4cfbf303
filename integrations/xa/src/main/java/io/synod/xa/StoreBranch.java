// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.synod.LogPosition;
import io.synod.branches.BranchKeys;
import io.synod.store.Condition;
import io.synod.store.Op;

/**
 * The part of a JTA transaction that changes the Synod store. {@link SynodXa#storeBranch} returns it. Nothing is sent
 * before the commit. At the commit, one store transaction checks the conditions, runs the operations and logs the
 * decision. So this branch holds no locks and is never in doubt. If a condition is false, the whole JTA transaction
 * rolls back.
 * <p>
 * Other clients can see these changes a moment before the databases have committed theirs.
 */
public final class StoreBranch
{
    private final StoreResource resource;
    private final BranchKeys keys;
    private final Set<String> logs;
    /** The offsets that this branch advances, each with its latest value: a Long or a LogPosition. */
    private final Map<String, Object> offsets = new HashMap<>();

    StoreBranch(final StoreResource resource, final BranchKeys keys, final Set<String> logs)
    {
        this.logs = logs;
        this.resource = resource;
        this.keys = keys;
    }

    /**
     * Advances a consumer's position in a log or a partition, if the stored position still equals {@code from} at the
     * commit. So if two processes handle the same record, only one of them commits. Resume from {@link
     * SynodXa#position} after a start and after a failed commit.
     *
     * @param consumer any name, for example of a group and a partition.
     * @param from     the result of {@link SynodXa#position}, or the {@code to} of the last committed transaction.
     * @param to       the position after the last record handled. Its sequence may be lower than that of {@code from}
     *                 only if the consumer has continued in a restored or new log.
     * @return this branch.
     */
    public synchronized StoreBranch advance(final String consumer, final LogPosition from, final LogPosition to)
    {
        Objects.requireNonNull(consumer, "consumer must not be null");
        Objects.requireNonNull(from, "from must not be null");
        Objects.requireNonNull(to, "to must not be null");
        // A new or restored log reuses sequences, but its commands are more recent.
        final boolean isLater = to.nextSequence() > from.nextSequence() || to.timeNs() > from.timeNs();
        checkAdvance(consumer, from, to, isLater && to.nextSequence() > Offsets.START.nextSequence());
        return move(consumer, to, Offsets.isAt(keys, consumer, from), Offsets.moveTo(keys, consumer, to));
    }

    /**
     * Advances an offset that is a bare number, if the stored offset still equals {@code from} at the commit. Resume
     * from {@link SynodXa#offset} after a start and after a failed commit.
     * <p>
     * For a Synod log or topic use {@link #advance(String, LogPosition, LogPosition)}: a consumer that resumes at a
     * bare sequence can skip records after the log was restored, or dropped and created again.
     *
     * @param consumer any name, for example of a group and a partition.
     * @param from     the current offset; 0 for a consumer that has none yet.
     * @param to       the new offset, usually the sequence after the last record handled; above {@code from}.
     * @return this branch.
     */
    public synchronized StoreBranch advance(final String consumer, final long from, final long to)
    {
        Objects.requireNonNull(consumer, "consumer must not be null");
        checkAdvance(consumer, from, to, from >= 0 && to > from);
        return move(consumer, to, List.of(Offsets.isAt(keys, consumer, from)), Offsets.moveTo(keys, consumer, to));
    }

    private void checkAdvance(final String consumer, final Object from, final Object to, final boolean isForward)
    {
        final Object earlier = offsets.get(consumer);
        if (!isForward || earlier != null && !earlier.equals(from))
        {
            throw new IllegalArgumentException("the offset of '" + consumer + "' cannot advance from " + from + " to " +
                to + (earlier == null ? "" : ": this transaction has advanced it to " + earlier));
        }
    }

    private StoreBranch move(
        final String consumer, final Object to, final List<Condition> conditions, final List<Op> ops)
    {
        // Only a consumer's first advance adds conditions, because conditions see the state before the transaction.
        resource.add(offsets.containsKey(consumer) ? List.of() : conditions, ops);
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
}

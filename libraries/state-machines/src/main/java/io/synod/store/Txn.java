// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.synod.support.FieldWriter;

/**
 * A transaction: a list of steps that all take effect at one revision, or not at all.
 * <pre>{@code
 * Txn.when(Condition.isMissing("leader")).then(Op.put("leader", me)).otherwise(Op.get("leader"))
 * }</pre>
 * If all conditions are true, the steps of {@link #then} run, and otherwise the steps of {@link #otherwise}. Each step
 * sees the changes of the steps before it. All conditions, including those of nested transactions, see the state before
 * the first step.
 * <p>
 * Transactions are immutable: each method returns a new one.
 */
public final class Txn extends Op
{
    /** The minimum encoded length of a step or condition. */
    private static final int MIN_LENGTH = 8;

    final List<Condition> conditions;
    private final List<Op> then;
    private final List<Op> otherwise;

    private Txn(final List<Condition> conditions, final List<Op> then, final List<Op> otherwise)
    {
        this.conditions = conditions;
        this.then = then;
        this.otherwise = otherwise;
    }

    /** Begins a transaction with conditions. An empty list of conditions is always true. */
    public static Txn when(final Condition... conditions)
    {
        return new Txn(listOf(conditions, "conditions"), List.of(), List.of());
    }

    /** Creates a transaction without conditions. */
    public static Txn of(final Op... steps)
    {
        return when().then(steps);
    }

    /** Sets the steps to run if all conditions are true. */
    public Txn then(final Op... steps)
    {
        return new Txn(conditions, listOf(steps, "steps"), otherwise);
    }

    /** Sets the steps to run if any condition is false. */
    public Txn otherwise(final Op... steps)
    {
        return new Txn(conditions, then, listOf(steps, "steps"));
    }

    private static <T> List<T> listOf(final T[] all, final String name)
    {
        Objects.requireNonNull(all, name + " must not be null");
        for (final T one : all)
        {
            Objects.requireNonNull(one, "none of the " + name + " must be null");
        }
        return List.of(all);
    }

    List<Op> steps(final boolean isMet)
    {
        return isMet ? then : otherwise;
    }

    /** This transaction and all steps inside it, of both branches and at every depth. */
    Stream<Op> everyStep()
    {
        return Stream.concat(Stream.of(this), Stream.concat(steps(true).stream(), steps(false).stream())
            .flatMap(step -> step instanceof Txn inside ? inside.everyStep() : Stream.of(step)));
    }

    /** The leases to which this transaction may attach keys. */
    LongStream leases()
    {
        return everyStep().mapToLong(step -> step instanceof Put put ? put.lease : 0).filter(lease -> lease != 0);
    }

    @Override
    void write(final FieldWriter out)
    {
        out.writeByte(TXN);
        out.writeAll(conditions, Condition::write);
        out.writeAll(then, Op::write);
        out.writeAll(otherwise, Op::write);
    }

    /** Decodes the fields after the kind byte. */
    static Txn read(final MessageReader in, final int depth)
    {
        if (depth > MAX_NESTED)
        {
            throw new MalformedMessageException("more than " + MAX_NESTED + " transactions inside each other");
        }
        return new Txn(in.readList(MIN_LENGTH, Condition::read), readSteps(in, depth), readSteps(in, depth));
    }

    private static List<Op> readSteps(final MessageReader in, final int depth)
    {
        final int count = in.readCount(MIN_LENGTH);
        final List<Op> steps = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
        {
            steps.add(Op.read(in, depth));
        }
        return steps;
    }
}

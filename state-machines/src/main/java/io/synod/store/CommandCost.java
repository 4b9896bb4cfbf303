// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/** What a command will cost in time and heap, judged by its bytes alone. */
final class CommandCost
{
    private static final int MAX_STEPS = 8;

    private CommandCost()
    {
    }

    /** Whether it takes microseconds, whatever the store has: it is about leases, or a few keys as they are now. */
    static boolean isShort(final MessageReader in)
    {
        final int kind = Request.readInnerKind(in);
        return kind == Request.GRANT || kind == Request.RENEW || kind == Request.NO_ROOM || kind == Request.LIMIT ||
            kind == Op.TXN && count(Txn.read(in, 1)) <= MAX_STEPS;
    }

    /** Steps and conditions, in both parts; each one that may take long counts as too many. */
    private static int count(final Txn txn)
    {
        int count = 0;
        for (final Condition condition : txn.conditions)
        {
            count += condition.range.isSingleKey() ? 1 : MAX_STEPS + 1;
        }
        for (final boolean isMet : new boolean[]{true, false})
        {
            for (final Op step : txn.steps(isMet))
            {
                count += step instanceof Txn inside ? count(inside) : isLong(step) ? MAX_STEPS + 1 : 1;
            }
        }
        return count;
    }

    private static boolean isLong(final Op step)
    {
        // An old revision is looked for among all versions of the key, and a value that is kept is read whole.
        return step instanceof Read read && (!read.range.isSingleKey() || read.revision != 0) ||
            step instanceof Delete delete && !delete.range.isSingleKey() ||
            step instanceof Put put && put.keepsValue();
    }

    /** Whether it puts anything, or grants a lease. False if it cannot be read: it is refused for that. */
    static boolean mayGrow(final MessageReader in)
    {
        try
        {
            final int kind = Request.readInnerKind(in);
            return kind == Request.GRANT || kind == Op.TXN && puts(Txn.read(in, 1));
        }
        catch (final MalformedMessageException ex)
        {
            return false;
        }
    }

    /** Whether either part of a transaction does: which one runs depends on the state by then. */
    private static boolean puts(final Txn txn)
    {
        return puts(txn.steps(true)) || puts(txn.steps(false));
    }

    private static boolean puts(final List<Op> steps)
    {
        return steps.stream().anyMatch(step ->
            step instanceof Put || step instanceof Add || step instanceof Txn inside && puts(inside));
    }
}

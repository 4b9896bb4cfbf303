// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** Estimates a command's cost in time and heap from its bytes alone. */
final class CommandCost
{
    private static final int MAX_STEPS = 8;

    private CommandCost()
    {
    }

    /**
     * Whether the command takes only microseconds, whatever the store contains. Such a command concerns leases, or the
     * current values of a few keys.
     */
    static boolean isShort(final MessageReader in)
    {
        final int kind = Request.readInnerKind(in);
        return kind == Request.GRANT || kind == Request.RENEW || kind == Request.NO_SPACE || kind == Request.LIMIT ||
            kind == Op.TXN && count(Txn.read(in, 1)) <= MAX_STEPS;
    }

    /**
     * Counts the conditions and both branches' steps. One that may be slow counts so much that it alone exceeds {@code
     * MAX_STEPS}.
     */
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
        // Reading an old revision searches all versions of the key. A put that keeps the old value reads all of it.
        return step instanceof Read read && (!read.range.isSingleKey() || read.revision != 0) ||
            step instanceof Delete delete && !delete.range.isSingleKey() ||
            step instanceof Put put && put.keepsValue();
    }

    /** Whether the command puts a key or grants a lease. False for a malformed one, which is refused anyway. */
    static boolean mayGrow(final MessageReader in)
    {
        try
        {
            final int kind = Request.readInnerKind(in);
            // Check both branches, because the one that runs depends on the state when the command is applied.
            return kind == Request.GRANT ||
                kind == Op.TXN && Txn.read(in, 1).everyStep().anyMatch(op -> op instanceof Put || op instanceof Add);
        }
        catch (final MalformedMessageException ex)
        {
            return false;
        }
    }
}

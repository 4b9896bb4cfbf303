// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.function.Consumer;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.StateLimit;
import io.synod.machine.MachineCalls;
import io.synod.server.RightsCheck;
import io.synod.transport.client.MachineMethod;

/**
 * Wraps the state machine's {@link StateLimit}, with which the replica thread checks requests. If the limit throws, the
 * exception is reported but does not stop the member, because a client's request can cause it.
 */
public final class GuardedLimit implements RightsCheck.Authorizer
{
    private final Consumer<Throwable> reports;
    /** A view of the buffer that ends where the checked request ends, so the limit cannot read the next request. */
    private final UnsafeBuffer offered = new UnsafeBuffer(0, 0);
    /** Null if there is no machine, or it has no limit. */
    private StateLimit limit;

    /** Null if the node has only one log. */
    private HeapBudget budget;
    private long countedBytes;

    GuardedLimit(final Consumer<Throwable> reports)
    {
        this.reports = reports;
    }

    /** Returns an instance for a member without a state machine. */
    public static GuardedLimit none()
    {
        return new GuardedLimit(null);
    }

    /** Sets the machine's limit, or null if it has none. Call this before the member's threads start. */
    public void use(final StateLimit newLimit)
    {
        limit = newLimit;
    }

    /** Shares the heap with the state machines of other logs. Call this before the member's threads start. */
    public void share(final HeapBudget newBudget)
    {
        budget = newBudget;
    }

    /** Updates the shared budget. The thread that applies commands calls this in every iteration, even an idle one. */
    void onApplied()
    {
        if (budget != null && limit != null)
        {
            countedBytes = budget.update(limit, countedBytes);
        }
    }

    /** Frees memory as in {@link StateLimit#reclaim}. Only the thread that applies commands may call this. */
    boolean reclaim(final MachineCalls calls)
    {
        if (limit == null)
        {
            return false;
        }
        calls.enter(MachineMethod.RECLAIM);
        final boolean hasWorked = limit.reclaim();
        calls.exit();
        return hasWorked;
    }

    /** Removes this machine's state from the shared budget. */
    void onClose()
    {
        if (budget != null)
        {
            budget.release(countedBytes);
            budget = null;
        }
    }

    public boolean hasLimit()
    {
        return limit != null;
    }

    /** Calls {@link StateLimit#refusalOf}. Returns null if that throws. */
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        if (limit == null)
        {
            return null;
        }
        try
        {
            offered.wrap(buffer, 0, offset + length);
            return limit.refusalOf(offered, offset, length);
        }
        catch (final RuntimeException ex)
        {
            reports.accept(ex);
            return null;
        }
    }

    /** Calls {@link StateLimit#authorize}. Returns null if that throws. */
    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (limit == null)
        {
            if (caller.prefix().isEmpty())
            {
                return buffer;
            }
            refusals.accept("its credentials have a prefix, but the members host no state machine that supports one");
            return null;
        }
        try
        {
            offered.wrap(buffer, 0, offset + length);
            final DirectBuffer allowed = limit.authorize(caller, offered, offset, length, refusals);
            return allowed == offered ? buffer : allowed;
        }
        catch (final RuntimeException ex)
        {
            reports.accept(ex);
            return null;
        }
    }

    /** Calls {@link StateLimit#authorizeTargets}. Returns null if that throws. */
    @Override
    public DirectBuffer authorizeTargets(
        final Predicate<String> targets,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        try
        {
            offered.wrap(buffer, 0, offset + length);
            final DirectBuffer allowed =
                limit == null ? offered : limit.authorizeTargets(targets, offered, offset, length, refusals);
            return allowed == offered ? buffer : allowed;
        }
        catch (final RuntimeException ex)
        {
            reports.accept(ex);
            return null;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.function.BooleanSupplier;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;

/**
 * Stops an agent at its first exception. AgentRunner would call it again after most exceptions, but an agent must not
 * continue after a half-finished iteration. This class also stops the agent after a fault on another thread of the
 * node, because a member whose disk has failed must not keep leading.
 * <p>
 * This must work without free memory, so the fault handler is notified before anything is allocated. The runner gets
 * only a preallocated exception, because it would not close the agent after an {@link Error}. For the same reason this
 * class, not the runner, calls the idle strategy, which may also throw an Error.
 */
public final class FaultStop implements Agent
{
    private final AgentTerminationException stop =
        new AgentTerminationException("this thread has ended by a fault, or another one of the node has");

    private final Agent agent;
    private final IdleStrategy idleStrategy;
    private final ErrorHandler faults;
    private final BooleanSupplier isFaulted;
    private boolean hasFailed;

    /** Wraps an agent that stops only for its own faults. The idle strategy is called after each step. */
    public FaultStop(final Agent agent, final IdleStrategy idleStrategy, final ErrorHandler faults)
    {
        this(agent, idleStrategy, faults, () -> false);
    }

    /** Wraps one of several agents that stop together. This agent also stops once {@code isFaulted} returns true. */
    public FaultStop(
        final Agent agent, final IdleStrategy idleStrategy, final ErrorHandler faults, final BooleanSupplier isFaulted)
    {
        this.agent = agent;
        this.idleStrategy = idleStrategy;
        this.faults = faults;
        this.isFaulted = isFaulted;
    }

    /** Returns a runner for this agent. The runner does not report the preallocated stop exception as a fault. */
    public AgentRunner newRunner()
    {
        return new AgentRunner(NoOpIdleStrategy.INSTANCE, this::onRunnerError, null, this);
    }

    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    private void onRunnerError(final Throwable error)
    {
        if (error != stop)
        {
            faults.onError(error);
        }
    }

    @Override
    public void onStart()
    {
        try
        {
            agent.onStart();
        }
        catch (final Throwable ex)
        {
            fail(ex);
        }
    }

    @Override
    public int doWork()
    {
        if (hasFailed || isFaulted.getAsBoolean())
        {
            throw stop;
        }
        try
        {
            final int workCount = agent.doWork();
            idleStrategy.idle(workCount);
            return workCount;
        }
        catch (final Throwable ex)
        {
            fail(ex);
            throw stop;
        }
    }

    private void fail(final Throwable thrown)
    {
        hasFailed = true;
        final boolean isWrapped = thrown instanceof AgentTerminationException && thrown.getCause() != null;
        faults.onError(isWrapped ? thrown.getCause() : thrown);
    }

    @Override
    public void onClose()
    {
        try
        {
            agent.onClose();
        }
        catch (final Throwable ex)
        {
            fail(ex);
        }
    }

    @Override
    public String roleName()
    {
        return agent.roleName();
    }
}

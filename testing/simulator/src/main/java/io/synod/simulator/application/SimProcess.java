// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.synod.simulator.ProgramLog;
import io.synod.simulator.cluster.SimLink;
import io.synod.simulator.cluster.WholeClient;
import io.synod.simulator.environment.EventQueue;
import io.synod.simulator.environment.SimExecutor;

/**
 * A simulated process that runs a user's program once, until it finishes or crashes. It gives the program a log, an
 * executor and a clock. All of the program's code runs here, and pauses and crashes with the process.
 */
public final class SimProcess implements SimExecutor.Owner
{
    final SimProgram program;
    final RequestRecorder requests;
    final WholeClient client;
    private final EventQueue events;
    private final Random random;
    private final SimExecutor executor = new SimExecutor(this);
    private final ProcessLog log;
    /** The actions that became due while the process was paused. */
    private final ArrayDeque<Runnable> late = new ArrayDeque<>();
    /** Completes when the program has finished. */
    private CompletableFuture<?> ending;
    private boolean isAlive = true;
    private long pausedUntilNs;
    private int scheduled;
    /** The number of the program's calls of its log that have no outcome yet. */
    private int calls;

    SimProcess(final SimProgram program)
    {
        this.program = program;
        events = program.clients.events;
        random = new Random(program.random.nextLong());
        requests = new RequestRecorder(program.client, program.clients.cluster, program.application, this::schedule);
        client = WholeClient.outside(program.clients.cluster.nodes, program.random, program.clock, this::schedule);
        client.observe(requests);
        log = new ProcessLog(this, client.log());
        program.trace("starts");
        after(0, this::launch);
    }

    // Available to the program.

    public ProgramLog log()
    {
        return log;
    }

    public SimExecutor executor()
    {
        return executor;
    }

    /** The machine's clock, which keeps running while the process is paused. */
    @Override
    public long nowNs()
    {
        return program.clock.localNs();
    }

    public int restorePhase()
    {
        return program.clients.cluster.restores.phase();
    }

    public Random random()
    {
        return random;
    }

    /** Whether the program is running or paused: false once it has finished or crashed. */
    public boolean isAlive()
    {
        return isAlive;
    }

    // Called by the simulator.

    private void launch()
    {
        try
        {
            ending = Objects.requireNonNull(
                program.application.startProgram(program.client, this),
                "start of a program must return a future, not null")
                .whenComplete((value, thrown) -> onProgramEnd(thrown));
        }
        catch (final Throwable thrown)
        {
            fail(thrown);
        }
    }

    private void onProgramEnd(final Throwable thrown)
    {
        if (isAlive && thrown != null)
        {
            fail(thrown);
        }
        else if (isAlive)
        {
            program.trace("has ended");
            die();
            program.onFinished();
        }
    }

    @Override
    public void fail(final Throwable thrown)
    {
        if (isAlive)
        {
            program.application.onProgramFailed(program.client, thrown);
        }
    }

    @Override
    public void onTaskFailed(final Throwable thrown)
    {
        program.trace("has a task that throws " + thrown);
    }

    /** Runs an action after a delay on the process's clock. If the process is paused then, the action waits. */
    @Override
    public void after(final long delayNs, final Runnable action)
    {
        scheduled++;
        schedule(delayNs, () ->
        {
            scheduled--;
            run(action);
        });
    }

    /** As {@link #after}, for the client's work. That does not make the program busy, and its errors are Synod's. */
    private void schedule(final long delayNs, final Runnable action)
    {
        events.after(program.clock.elapsedNs(delayNs), () ->
        {
            if (isAlive && (isPaused() || !late.isEmpty()))
            {
                late.add(action);
            }
            else if (isAlive)
            {
                action.run();
            }
        });
    }

    /** Passes the outcome of a call to the program, in a task of its own. */
    <T> void await(final CompletableFuture<T> call, final CompletableFuture<T> result)
    {
        calls++;
        final CompletableFuture<T> unused = call.whenComplete((value, failure) ->
        {
            calls--;
            after(0, failure == null ? () -> result.complete(value) : () -> result.completeExceptionally(failure));
        });
    }

    private void run(final Runnable action)
    {
        try
        {
            action.run();
        }
        catch (final Throwable thrown)
        {
            fail(thrown);
        }
    }

    private boolean isPaused()
    {
        return events.nowNs() < pausedUntilNs;
    }

    void pause(final long durationNs)
    {
        program.trace("stands still");
        pausedUntilNs = events.nowNs() + durationNs;
        events.after(durationNs, this::resume);
    }

    private void resume()
    {
        if (isAlive && !isPaused())
        {
            program.trace("goes on");
        }
        while (isAlive && !isPaused() && !late.isEmpty())
        {
            late.remove().run();
        }
    }

    void calm()
    {
        client.calm();
        if (isPaused())
        {
            pausedUntilNs = 0;
            resume();
        }
    }

    void die()
    {
        isAlive = false;
        late.clear();
        client.crash();
    }

    List<SimLink> linksTo(final int memberId)
    {
        return client.linksTo(memberId);
    }

    boolean isIdle()
    {
        return ending != null && scheduled == 0 && calls == 0;
    }

    String describe()
    {
        final Set<Integer> waiting = requests.waiting();
        if (!waiting.isEmpty())
        {
            return "it is waiting for the result of request " + waiting.iterator().next() +
                (waiting.size() == 1 ? "" : ", and " + (waiting.size() - 1) + " more");
        }
        return scheduled + calls > 0 ? "it has scheduled tasks" : "it has no pending request and no scheduled task";
    }
}

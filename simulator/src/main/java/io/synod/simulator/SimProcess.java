// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntSupplier;

import org.agrona.concurrent.NanoClock;

import io.synod.annotation.Internal;

/**
 * One execution of a program: a log, an executor and a clock, which pause and crash together. All of the program's code
 * runs here.
 */
@Internal
public final class SimProcess
{
    private final int client;
    private final SimClients clients;
    private final Application application;
    private final EventQueue events;
    private final SimRandom chance;
    private final SimClock clock;
    private final Random random;
    private final SimExecutor executor = new SimExecutor(this);
    private final SimLog log;
    private final Runnable onEnd;
    /** The actions that became due while the process was paused. */
    private final ArrayDeque<Runnable> late = new ArrayDeque<>();
    /** Completes when the program has finished. */
    private CompletableFuture<?> ending;
    private boolean isAlive = true;
    private long pausedUntilNs;
    private int scheduled;

    /** A process that starts at once. {@code onEnd} is called if the program ends without a failure. */
    SimProcess(
        final int client,
        final SimClients clients,
        final Application application,
        final SimClock clock,
        final IntSupplier numbers,
        final SimRandom chance,
        final Runnable onEnd)
    {
        this.client = client;
        this.clients = clients;
        this.application = application;
        this.clock = clock;
        this.chance = chance;
        this.onEnd = onEnd;
        events = clients.events;
        random = new Random(chance.nextLong());
        log = new SimLog(client, this, clients, application, numbers, chance);
        application.onProcess(client, "starts");
        after(0, this::launch);
        pollLater();
    }

    // Available to the program.

    public ProgramLog log()
    {
        return log;
    }

    public ScheduledExecutorService executor()
    {
        return executor;
    }

    /** The machine's clock, which keeps running while the process is paused. */
    public NanoClock clock()
    {
        return clock::localNs;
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
                application.startProgram(client, this), "start of a program must return a future, not null")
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
            application.onProcess(client, "has ended");
            die();
            onEnd.run();
        }
    }

    void fail(final Throwable thrown)
    {
        if (isAlive)
        {
            application.onProgramFailed(client, thrown);
        }
    }

    void tell(final String event)
    {
        application.onProcess(client, event);
    }

    /** Runs an action after a delay on the process's clock, or when the process resumes if it is paused then. */
    void after(final long delayNs, final Runnable action)
    {
        scheduled++;
        events.after(clock.whileNs(delayNs), () ->
        {
            scheduled--;
            if (isAlive && (isPaused() || !late.isEmpty()))
            {
                late.add(action);
            }
            else if (isAlive)
            {
                run(action);
            }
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

    private void pollLater()
    {
        final long pauseNs = clients.options.clients().pauseNs();
        events.after(chance.between(pauseNs / 2, 3 * pauseNs / 2), () ->
        {
            if (isAlive && !isPaused())
            {
                log.poll(clock.localNs());
            }
            if (isAlive)
            {
                pollLater();
            }
        });
    }

    private boolean isPaused()
    {
        return events.nowNs() < pausedUntilNs;
    }

    void pause(final long durationNs)
    {
        application.onProcess(client, "stands still");
        pausedUntilNs = events.nowNs() + durationNs;
        events.after(durationNs, this::goOn);
    }

    /** Runs the actions that became due during the pause. */
    private void goOn()
    {
        if (isAlive && !isPaused())
        {
            application.onProcess(client, "goes on");
        }
        while (isAlive && !isPaused() && !late.isEmpty())
        {
            run(late.remove());
        }
    }

    /** Ends all faults of this process. */
    void calm()
    {
        log.calm();
        if (isPaused())
        {
            pausedUntilNs = 0;
            goOn();
        }
    }

    /** Kills the process: none of its tasks runs any more, and its log delivers no more results. */
    void die()
    {
        isAlive = false;
        late.clear();
        log.vanish();
    }

    List<SimLink> linksTo(final int memberId)
    {
        return log.linksTo(memberId);
    }

    /** Whether the program has no request in flight and no scheduled task to wait for. */
    boolean isIdle()
    {
        return ending != null && scheduled == 0 && late.isEmpty() && !log.isWaiting();
    }

    String describe()
    {
        return log.isWaiting() ? log.describe() : scheduled > 0 ? "it has scheduled tasks" :
            "it has no pending request and no scheduled task";
    }
}

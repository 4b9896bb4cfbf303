// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.synod.StateLimit;
import io.synod.client.futures.LogFutures;
import io.synod.client.futures.Outcome;
import io.synod.client.futures.Request;
import io.synod.member.metrics.Alarms;
import io.synod.support.Daemon;
import io.synod.transport.client.AlarmKind;

/**
 * Runs periodically on behalf of a state machine's {@link StateLimit}, which keeps the state within the heap. It
 * appends the commands that the limit asks for, and publishes the limit's alarm.
 */
public final class StateMaintenance implements Runnable
{
    private final StateLimit limit;
    private final LogFutures futures;
    private final Alarms alarms;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    public StateMaintenance(final StateLimit limit, final LogFutures futures, final Alarms alarms)
    {
        this.limit = limit;
        this.futures = futures;
        this.alarms = alarms;
    }

    /** Called repeatedly, by one thread. */
    @Override
    public void run()
    {
        alarms.set(AlarmKind.STATE_FULL, limit.alarm());
        final byte[] command = last.isDone() ? limit.ownCommand() : null;
        if (command != null)
        {
            // Use a new thread: a submission can block while there is no leader, and the caller must not block.
            last = CompletableFuture.runAsync(() -> submit(command), task -> Daemon.start("synod-state-upkeep", task));
        }
    }

    private void submit(final byte[] command)
    {
        try
        {
            futures.client().commands().add(Request.command(command, Outcome.NOTHING).asUpkeep()).join();
        }
        catch (final InterruptedException | IllegalStateException | CompletionException ex)
        {
            // The node is closing, or the command is lost. The StateLimit asks for it again if it is still needed.
        }
    }
}

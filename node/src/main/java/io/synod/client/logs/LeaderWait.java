// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.synod.protocol.Ballot;

/** Waits until a member knows of a leader. */
public final class LeaderWait
{
    private LeaderWait()
    {
    }

    /**
     * Checks every millisecond.
     *
     * @param leaderBallot  {@link Ballot#NONE} while no leader is known.
     * @param refuseIfEnded throws if the node or client has stopped.
     * @param timeoutNs     the longest time to wait.
     * @return false if no leader is known by then.
     */
    public static boolean await(final LongSupplier leaderBallot, final Runnable refuseIfEnded, final long timeoutNs)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        refuseIfEnded.run();
        while (leaderBallot.getAsLong() == Ballot.NONE)
        {
            if (System.nanoTime() - startNs >= timeoutNs)
            {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(1);
            refuseIfEnded.run();
        }
        return true;
    }
}

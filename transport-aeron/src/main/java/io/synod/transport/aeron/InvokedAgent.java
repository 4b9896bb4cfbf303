// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Runs an agent of Aeron on whatever thread calls. {@link AgentInvoker#invoke} ends the agent when that thread was
 * interrupted, though others may go on with it.
 */
record InvokedAgent(AgentInvoker invoker, ErrorHandler errorHandler)
{
    boolean isRunning()
    {
        return invoker.isRunning();
    }

    int step()
    {
        if (!invoker.isRunning())
        {
            return 0;
        }
        try
        {
            return invoker.agent().doWork();
        }
        catch (final AgentTerminationException ex)
        {
            errorHandler.onError(ex);
            invoker.close();
        }
        catch (final Throwable ex)
        {
            // Memory without room on its file system is an error of the JVM, and no reason to end.
            errorHandler.onError(ex);
            if (Thread.currentThread().isInterrupted())
            {
                // It may have failed for that reason, in the middle of something that nobody does again.
                invoker.close();
            }
        }
        return 0;
    }
}

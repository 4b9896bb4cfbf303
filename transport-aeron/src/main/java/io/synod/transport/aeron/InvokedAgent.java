// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Runs an Aeron agent on the calling thread. It replaces {@link AgentInvoker#invoke}, which closes the agent if that
 * thread is interrupted, even though other threads could continue to run it.
 */
record InvokedAgent(AgentInvoker invoker, ErrorHandler errorHandler)
{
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
            // Mapped memory on a full file system throws an Error, which is no reason to stop the agent.
            errorHandler.onError(ex);
            if (Thread.currentThread().isInterrupted())
            {
                // The interrupt may have aborted an operation midway, and Aeron would not retry it.
                invoker.close();
            }
        }
        return 0;
    }
}

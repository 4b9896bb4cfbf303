// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.agrona.concurrent.AgentTerminationException;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** The node or the external media driver that a connection depends on has stopped. */
public final class TransportStoppedException extends AgentTerminationException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    private TransportStoppedException(final Throwable fault)
    {
        super(fault);
    }

    public TransportStoppedException(final String message)
    {
        super(message);
    }

    /**
     * Throws if the node has stopped with a fault. Without this check, a client would wait ten seconds for the node's
     * media driver, and then report the driver as the cause.
     */
    static void throwIfFaulted(final Throwable fault)
    {
        if (fault != null)
        {
            throw new TransportStoppedException(fault);
        }
    }

    @Override
    public Reason reason()
    {
        return Reason.FAULTED;
    }
}

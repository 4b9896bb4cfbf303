// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

/** A run has failed to produce results. The message explains it without a stack trace. */
public final class RunFailure extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public RunFailure(final String message)
    {
        super(message);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

/** Signals that a run has produced no results. The message explains why, so no stack trace is needed. */
public final class RunFailure extends RuntimeException
{
    public RunFailure(final String message)
    {
        super(message);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

/** A run has failed to produce results. */
final class RunFailure extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    RunFailure(final String message)
    {
        super(message);
    }
}

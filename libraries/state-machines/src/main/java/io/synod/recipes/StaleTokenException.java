// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** Thrown by a {@link FencedResource} when the caller no longer holds the lock. */
public final class StaleTokenException extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1L;

    StaleTokenException(final long token, final long greatest)
    {
        super("fencing token " + token + " is stale: " + greatest +
            " has already been used, so the caller has lost the lock");
    }

    @Override
    public Reason reason()
    {
        return Reason.LOCK_LOST;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** Thrown when a process loses its place in the queue for a lock because its lease has expired. */
public final class LostLockException extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1L;

    LostLockException(final String message)
    {
        super(message);
    }

    @Override
    public Reason reason()
    {
        return Reason.LOCK_LOST;
    }
}

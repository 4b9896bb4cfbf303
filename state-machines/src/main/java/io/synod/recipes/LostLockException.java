// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

/** Thrown when a process loses its place in the queue for a lock because its lease has expired. */
public final class LostLockException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    LostLockException(final String message)
    {
        super(message);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

/** The emulated network cannot be created or changed. */
public final class RigException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    RigException(final String message)
    {
        super(message);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;

/** A value cannot be written or restored. The walk that has met the value adds the name of its field. */
final class StateException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    StateException(final String message)
    {
        super(message);
    }

    StateException(final String message, final Throwable cause)
    {
        super(message, cause);
    }

    /** {@code thrown} may also come from the application, for example from a comparator. */
    static IOException at(final String field, final RuntimeException thrown)
    {
        return new IOException(field + " cannot be restored: " +
            (thrown instanceof StateException ? thrown.getMessage() : thrown), thrown);
    }
}

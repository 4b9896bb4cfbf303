// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** A command or query exceeds the size limit, and was not sent. */
final class TooLongException extends IllegalArgumentException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    TooLongException(final String message)
    {
        super(message);
    }

    @Override
    public Reason reason()
    {
        return Reason.TOO_LONG;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.RejectedExecutionException;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** A non-blocking request was not sent, because too many are in flight. */
final class BackPressureException extends RejectedExecutionException implements SynodFailure
{
    private static final long serialVersionUID = 1;

    BackPressureException(final String message)
    {
        super(message);
    }

    @Override
    public Reason reason()
    {
        return Reason.BACK_PRESSURED;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.concurrent.TimeoutException;

import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.failure.Reason;
import io.synod.support.Causes;

/** Converts the failures of requests to the cluster. */
final class Failures
{
    /** The timeout of a blocking request, as for {@link OrderedLog#subscribe(Start, CommandHandler)}. */
    static final long TIMEOUT_S = 30;

    private Failures()
    {
    }

    static SynodException of(final String action, final Throwable thrown)
    {
        final Throwable cause = Causes.unwrapAll(thrown);
        if (cause instanceof TimeoutException)
        {
            return new SynodException(Reason.TIMED_OUT, "cannot " + action + ": no result within " + TIMEOUT_S +
                " s. Check the cluster with 'synod doctor'", cause);
        }
        return new SynodException(Causes.reasonOf(cause), "cannot " + action + ": " + cause.getMessage(), cause);
    }

    /**
     * Like {@link #of}, for a record's failure that the application may not have seen. Reading the message of an
     * unknown outcome could count as seeing it.
     */
    static SynodException ofUnseen(final String action, final Throwable cause)
    {
        return cause instanceof UnknownOutcomeException unknown ? new SynodException(unknown.reason(), "cannot " +
            action + ": a record may be missing. Open the producer again, and resend", cause) : of(action, cause);
    }
}

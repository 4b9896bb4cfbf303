// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/**
 * Thrown when the store refuses a request. {@link #refusal} has the reason. Nothing was changed, except with
 * {@link Refusal#ANSWER_TOO_LONG}.
 */
public final class StoreException extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1L;

    private final Refusal refusal;
    private final long revision;

    StoreException(final Refusal refusal, final long revision, final String message)
    {
        super(message);
        this.refusal = refusal;
        this.revision = revision;
    }

    public Refusal refusal()
    {
        return refusal;
    }

    /** The revision that the {@link #refusal} refers to, if any; otherwise the current revision of the store. */
    public long revision()
    {
        return revision;
    }

    @Override
    public Reason reason()
    {
        return switch (refusal)
        {
            case MALFORMED -> Reason.UNDECODABLE;
            case COMPACTED -> Reason.TRUNCATED;
            case ANSWER_TOO_LONG -> Reason.RESULT_LOST;
            case NO_SPACE -> Reason.LIMIT_REACHED;
            case NO_RIGHT -> Reason.NOT_PERMITTED;
            case FUTURE_REVISION, NO_LEASE, LEASE_EXISTS, NO_KEY, LIMIT -> Reason.REJECTED;
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** A failure found by a run. It is an Error, so that code which catches a state machine's exceptions lets it pass. */
final class Failure extends Error
{
    private static final long serialVersionUID = 1L;

    /** The first sentence, which is the same for all failures of this kind. */
    private final String what;

    Failure(final String what, final String details, final Throwable cause)
    {
        super(what + details, cause, false, false);
        this.what = what;
    }

    /** Returns a copy whose message also says where the failure was found. */
    Failure at(final String where)
    {
        return new Failure(what, getMessage().substring(what.length()) + where, getCause());
    }

    /** Whether another run has failed for the same reason. */
    boolean isSame(final Failure other)
    {
        return other != null && what.equals(other.what);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import io.synod.services.calls.CodecException;
import io.synod.services.contract.Refusal;

/** Counts and logs the exceptions of a service that do not stop the member. */
public final class Failures
{
    private static final System.Logger LOG = System.getLogger(Failures.class.getName());
    private static final int ALWAYS_LOGGED = 10;

    private long count;
    private String last = "";

    /** Clients can cause failures at will, so only the first ones are logged, and then ever fewer. */
    void add(final String where, final Exception thrown)
    {
        CodecException.rethrowErrors(thrown);
        count++;
        last = where + ": " + Refusal.describe(thrown);
        if (count <= ALWAYS_LOGGED || Long.bitCount(count) == 1)
        {
            LOG.log(System.Logger.Level.WARNING, "the service has failed in " + where + " (failure " + count +
                " since startup). Changes that it made before the exception remain", thrown);
        }
    }

    long count()
    {
        return count;
    }

    String last()
    {
        return last;
    }
}

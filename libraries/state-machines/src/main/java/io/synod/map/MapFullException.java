// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

import io.synod.failure.Reason;
import io.synod.failure.SynodFailure;

/** Signals that a change would exceed the map's size limit. Nothing was changed. The message gives the limit. */
public final class MapFullException extends RuntimeException implements SynodFailure
{
    private static final long serialVersionUID = 1L;

    MapFullException(final String message)
    {
        super(message);
    }

    @Override
    public Reason reason()
    {
        return Reason.LIMIT_REACHED;
    }
}

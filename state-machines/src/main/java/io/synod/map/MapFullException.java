// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

/** Signals that a change would exceed the map's size limit. Nothing was changed. The message gives the limit. */
public final class MapFullException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    MapFullException(final String message)
    {
        super(message);
    }
}

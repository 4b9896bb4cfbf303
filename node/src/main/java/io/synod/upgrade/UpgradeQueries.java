// SPDX-License-Identifier: Apache-2.0
package io.synod.upgrade;

import org.agrona.DirectBuffer;

/**
 * The catalog queries with which a client of 1.1.0 asks whether all members know a feature, such as altering a log.
 * Every member does, so the answer is always yes.
 */
public final class UpgradeQueries
{
    private static final int UPGRADED = 8;
    private static final int UPGRADED_TO = 25;

    private UpgradeQueries()
    {
    }

    /** Whether a request to the catalog is one of these queries. */
    public static boolean isOne(final DirectBuffer request, final int offset, final int length)
    {
        return length == 1 && request.getByte(offset) == UPGRADED ||
            length == 1 + Integer.BYTES && request.getByte(offset) == UPGRADED_TO;
    }
}

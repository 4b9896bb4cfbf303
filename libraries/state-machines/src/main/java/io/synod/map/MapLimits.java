// SPDX-License-Identifier: Apache-2.0
package io.synod.map;

/** Validation shared by clients and members. Each method returns an error message, or null if all is well. */
final class MapLimits
{
    private MapLimits()
    {
    }

    /** Checks the lengths of a key and its value. A null value means that the key is removed. */
    static String problemOf(final byte[] key, final byte[] value)
    {
        if (key == null || key.length == 0 || key.length > LargeMap.MAX_KEY_LENGTH)
        {
            return "a key of " + (key == null ? 0 : key.length) + " bytes must have 1 to " + LargeMap.MAX_KEY_LENGTH;
        }
        if (value != null && value.length > LargeMap.MAX_VALUE_LENGTH)
        {
            return "a value of " + value.length + " bytes must have at most " + LargeMap.MAX_VALUE_LENGTH;
        }
        return null;
    }

    static String problemOf(final long limit)
    {
        return limit >= 0 && limit <= LargeMap.MAX_LIMIT ? null :
            "a limit of " + limit + " bytes must be from 0 to " + LargeMap.MAX_LIMIT;
    }
}

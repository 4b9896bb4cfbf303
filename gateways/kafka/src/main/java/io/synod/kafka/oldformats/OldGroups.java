// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.oldformats;

import java.util.List;

import io.synod.messaging.codec.FieldReader;

/** Reads the last two fields of a stored group, which earlier releases did not write. */
public final class OldGroups
{
    private OldGroups()
    {
    }

    /** The stamp of each member; none for a group of release 0.2.0. */
    public static List<Long> readStamps(final FieldReader in)
    {
        return in.hasMore() ? in.readAll(FieldReader::readLong) : List.of();
    }

    public static long readIdleNs(final FieldReader in)
    {
        return in.hasMore() ? in.readLong() : 0;
    }
}

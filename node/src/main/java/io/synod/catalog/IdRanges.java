// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

import io.synod.client.catalog.CatalogCodec;

/**
 * A set of ids, stored as ranges. The catalog uses it for the ids of dropped logs. Only the ids of existing logs
 * separate those ranges, so the set stays small.
 */
final class IdRanges
{
    /** Maps the first id of each range to its exclusive limit. */
    private final TreeMap<Integer, Integer> limits = new TreeMap<>();

    /** Adds an id that is not in the set. */
    void add(final int id)
    {
        final Map.Entry<Integer, Integer> before = limits.floorEntry(id);
        final Integer limit = limits.remove(id + 1);
        limits.put(before != null && before.getValue() == id ? before.getKey() : id, limit == null ? id + 1 : limit);
    }

    boolean contains(final int id)
    {
        final Map.Entry<Integer, Integer> range = limits.floorEntry(id);
        return range != null && id < range.getValue();
    }

    void writeTo(final DataOutput out) throws IOException
    {
        CatalogCodec.writeMap(out, limits, DataOutput::writeInt, DataOutput::writeInt);
    }

    void readFrom(final DataInput in) throws IOException
    {
        CatalogCodec.readMap(in, limits, DataInput::readInt, DataInput::readInt);
    }
}

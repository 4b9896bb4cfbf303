// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.List;

import io.synod.tree.RecordReader;

/**
 * The content of a SetWatches request: the watches that a reconnecting client had on its previous server, and the last
 * zxid that it has seen. {@code missing} lists the watched nodes that did not exist.
 */
record MissedWatches(
    long zxid, List<String> data, List<String> missing, List<String> children, List<String> persistent,
    List<String> recursive)
{
    static MissedWatches read(final int type, final RecordReader in)
    {
        final boolean hasPersistent = type == OpCode.SET_WATCHES2;
        return new MissedWatches(in.readLong(), paths(in), paths(in), paths(in),
            hasPersistent ? paths(in) : List.of(), hasPersistent ? paths(in) : List.of());
    }

    private static List<String> paths(final RecordReader in)
    {
        return in.readList(RecordReader::readText);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.synod.LogOptions;
import io.synod.client.catalog.CatalogCodec;
import io.synod.client.catalog.LogNames;
import io.synod.client.catalog.Placement;
import io.synod.client.catalog.Request;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/**
 * Builds the catalog for a cluster that is restored from a backup. A backup does not contain the old catalog, because
 * that names the old members. Instead, each new member derives the same placements, and the same catalog commands, from
 * the list of restored logs.
 */
public final class RestoredCatalog
{
    private final int[] members;
    private final List<byte[]> commands = new ArrayList<>();

    /** {@code members} is the {@link MemberSet} of the new cluster. */
    public RestoredCatalog(final long members)
    {
        this.members = IntStream.range(0, Long.SIZE).filter(id -> MemberSet.contains(members, id)).toArray();
    }

    /** Places the next log, and returns the {@link MemberSet} of its replicas. */
    public long add(final int id, final String name, final LogOptions options)
    {
        long voters = MemberSet.EMPTY;
        for (int i = 0; i < Math.min(options.replicas(), members.length); i++)
        {
            voters = MemberSet.with(voters, members[(commands.size() + i) % members.length]);
        }
        final Placement placement = new Placement(voters, MemberSet.EMPTY, members[commands.size() % members.length]);
        commands.add(CatalogCodec.encode(
            new Request.Updates(List.of(new Update.Restored(id, LogNames.check(name), options, placement)))));
        return voters;
    }

    /** The commands that the catalog's log starts with. */
    public List<byte[]> commands()
    {
        return List.copyOf(commands);
    }
}

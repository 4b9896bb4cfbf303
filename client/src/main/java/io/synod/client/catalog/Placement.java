// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import io.synod.protocol.MemberSet;

/**
 * The nodes that should have replicas of a log, and the one that should lead it. The sets are {@link MemberSet}s of
 * node ids.
 *
 * @param voters   empty until the log is first placed.
 * @param learners empty for every log except the catalog.
 * @param leader   the voter that should lead, or {@link MemberSet#NOBODY}.
 */
public record Placement(long voters, long learners, int leader)
{
    public static final Placement NONE = new Placement(MemberSet.EMPTY, MemberSet.EMPTY, MemberSet.NOBODY);

    public long members()
    {
        return voters | learners;
    }
}

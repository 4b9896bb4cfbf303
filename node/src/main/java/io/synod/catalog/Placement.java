// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import io.synod.protocol.MemberSet;

/**
 * Where a log should be. The sets are {@link MemberSet}s of node ids.
 *
 * @param voters   empty until the log is first placed.
 * @param learners only the catalog has any.
 * @param leader   the voter that should lead, or {@link MemberSet#NOBODY}.
 */
public record Placement(long voters, long learners, int leader)
{
    static final Placement NONE = new Placement(MemberSet.EMPTY, MemberSet.EMPTY, MemberSet.NOBODY);

    long members()
    {
        return voters | learners;
    }
}

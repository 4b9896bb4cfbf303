// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import io.synod.protocol.MemberSet;

/**
 * One membership of a log. The sets are {@link MemberSet}s of node ids.
 *
 * @param epoch grows with each change; 0 while the log is being created.
 */
public record LogMembership(int epoch, long voters, long learners)
{
    /** The membership of a log that is still being created, or of a replica that has not yet been admitted. */
    public static final LogMembership NONE = new LogMembership(0, MemberSet.EMPTY, MemberSet.EMPTY);

    public long members()
    {
        return voters | learners;
    }
}

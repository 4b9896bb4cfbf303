// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import io.synod.protocol.MemberSet;

/**
 * One membership of a log. The sets are {@link MemberSet}s of node ids.
 *
 * @param epoch grows with each change; 0 before the log is formed.
 */
public record LogMembership(int epoch, long voters, long learners)
{
    /** The membership of a log that is not formed, or of a replica that is not admitted. */
    public static final LogMembership NONE = new LogMembership(0, MemberSet.EMPTY, MemberSet.EMPTY);

    public long members()
    {
        return voters | learners;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.junit.jupiter.api.Test;

import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClusterMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which members a client connects to. */
final class MemberDirectoryTest
{
    private static final MemberAddresses FIRST = MemberAddresses.parse("0=10.0.0.1:9000");
    private static final String MOVED = "0=10.0.0.2:9000";

    private final MemberDirectory directory = new MemberDirectory(FIRST, () -> 0);

    private static ClusterMembers at(final int epoch, final String addresses)
    {
        return new ClusterMembers(epoch, 1, 0, addresses);
    }

    private void assertFollows(final MemberAddresses from, final String expected)
    {
        directory.use(from);
        assertTrue(directory.isCheckDue());
        assertEquals(MemberAddresses.parse(expected).address(0), directory.changedAddresses(id -> false).address(0));
        assertFalse(directory.isCheckDue());
    }

    @Test
    void membershipOfAnOlderEpochIsIgnored()
    {
        directory.onReported(at(7, MOVED));
        assertFollows(FIRST, MOVED);
        directory.onReported(at(6, "0=10.0.0.1:9000"));
        assertFalse(directory.isCheckDue());
    }

    @Test
    void addressesThatFollowTheirEpochAreUsed()
    {
        directory.onReported(at(7, "0=10.0.0.1:9000"));
        directory.onReported(at(7, MOVED));
        assertFollows(FIRST, MOVED);
        directory.onReported(at(7, MOVED));
        assertFalse(directory.isCheckDue());
    }

    /** Its epochs begin at 1. Members report the membership before the formation id. */
    @Test
    void membersOfARestoredClusterAreFollowed()
    {
        // given
        directory.onReported(at(7, "0=10.0.0.1:9000"));
        directory.changedAddresses(id -> false);

        // when
        directory.onReported(at(1, MOVED));
        assertFalse(directory.isCheckDue());
        directory.replace(55, at(1, MOVED));

        // then
        assertFollows(FIRST, MOVED);

        // when: another connection reports the replacement, after the membership has changed
        directory.onReported(at(2, "0=10.0.0.3:9000"));
        directory.replace(55, at(1, MOVED));

        // then
        assertFollows(MemberAddresses.parse(MOVED), "0=10.0.0.3:9000");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/**
 * A request to change one member.
 *
 * @param memberId the affected member.
 * @param priority the new priority for {@link MemberChange#PRIORITY}; otherwise 0.
 */
public record MemberOrder(MemberChange change, int memberId, int priority)
{
    /**
     * Creates a request that needs no priority.
     *
     * @param memberId the affected member.
     */
    public MemberOrder(final MemberChange change, final int memberId)
    {
        this(change, memberId, 0);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.client.MemberStatus;

/** A member's response to a status request. */
public interface MemberAnswer
{
    MemberAddress address();

    /** Returns the member's status, or null if it did not respond. */
    MemberStatus status();

    /** Returns whether a node is running at the member's address, even if it did not respond. */
    boolean isThere();

    /** Returns whether the member has no status because its release is too old for this client. */
    default boolean isOutdated()
    {
        return false;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** A member's role in leader election. A member accepts and learns entries in every role. */
@Internal
public enum Role
{
    FOLLOWER,
    CANDIDATE,
    LEADER
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** The role of a member in the choice of a leader. In each of them it accepts and learns. */
@Internal
public enum Role
{
    FOLLOWER,
    CANDIDATE,
    LEADER
}

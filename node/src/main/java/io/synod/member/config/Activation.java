// SPDX-License-Identifier: Apache-2.0
package io.synod.member.config;

/** Who activates a new version of a state machine, once all members support it. */
public enum Activation
{
    /** The leader, within about a second. */
    AUTOMATIC,

    /** An operator. Until then, the members can be rolled back. */
    MANUAL
}

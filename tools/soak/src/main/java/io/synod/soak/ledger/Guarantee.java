// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

/** What a consumer promises. */
public enum Guarantee
{
    /** It reports each delivery, and may repeat one. */
    AT_LEAST_ONCE,

    /** It writes a copy of each record, and an audit finds exactly one. */
    EXACTLY_ONCE,

    /** The same, but its position is in the cluster: a restore repeats what it has handled since the backup. */
    EXACTLY_ONCE_UNTIL_RESTORED
}

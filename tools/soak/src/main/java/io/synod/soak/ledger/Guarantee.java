// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

/** What a consumer promises. */
public enum Guarantee
{
    /** The consumer reports each delivery, and may repeat one. */
    AT_LEAST_ONCE,

    /** The consumer writes a copy of each record, and an audit finds exactly one copy. */
    EXACTLY_ONCE,

    /** Exactly once, but the position is stored in the cluster, so a restore repeats the records since the backup. */
    EXACTLY_ONCE_UNTIL_RESTORED
}

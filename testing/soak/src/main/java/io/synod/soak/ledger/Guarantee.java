// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

/** What a consumer promises. */
public enum Guarantee
{
    /** The consumer reports each delivery, and may repeat one. */
    AT_LEAST_ONCE,

    /** The consumer writes a copy of each record, and an audit finds exactly one copy. */
    EXACTLY_ONCE,

    /**
     * Exactly once, but the consumer's position is stored in the cluster. After a restore from a backup, the records
     * since that backup are therefore repeated.
     */
    EXACTLY_ONCE_UNTIL_RESTORED
}

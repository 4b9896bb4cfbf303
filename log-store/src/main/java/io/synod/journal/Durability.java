// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/** How durably a member stores a record before it acknowledges it. See {@code docs/internals/journal.md}. */
public enum Durability
{
    /** Synced to disk with fsync. The record survives a power failure. */
    FLUSHED,

    /**
     * Written to the page cache. The record survives a process crash, but not a machine crash. The member's Paxos
     * promises can be lost too. So after a machine crash the member refuses to start from its directory, and must be
     * replaced.
     */
    WRITTEN
}

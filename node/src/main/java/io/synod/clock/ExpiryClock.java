// SPDX-License-Identifier: Apache-2.0
package io.synod.clock;

/** Determines the time by which a replica measures the age of its commands. */
@FunctionalInterface
public interface ExpiryClock
{
    /** Trusts the replica's own time. */
    ExpiryClock UNCHECKED = (replicatedNs, oldestNs) -> replicatedNs;

    /**
     * Returns a time that has certainly been reached, in nanoseconds since 1970; 0 if none is known.
     *
     * @param replicatedNs the replica's own time, which is ahead if its log is.
     * @param oldestNs     the time of its oldest command.
     */
    long expiryTimeNs(long replicatedNs, long oldestNs);
}

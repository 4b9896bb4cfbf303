// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

/** The role of a member: leader or follower. */
@FunctionalInterface
interface RoundPart
{
    /** Runs one iteration without blocking, and returns the amount of work done. */
    int doWork();
}

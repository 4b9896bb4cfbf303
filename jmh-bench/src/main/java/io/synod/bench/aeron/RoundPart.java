// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.aeron;

/** The role of a member: leader or follower. */
@FunctionalInterface
interface RoundPart
{
    /** A step; it never blocks. */
    int doWork();
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import io.synod.annotation.Internal;

/**
 * One planned fault. The plan is drawn before the run, so that faults can be left out one by one when a failure is
 * shrunk.
 *
 * @param member the affected member, or the first end of a link.
 * @param other  the other end of a link, or a parameter whose meaning depends on the kind.
 * @param amount a duration, or a fraction in millionths.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record Fault(int number, long timeNs, Kind kind, int member, int other, long amount)
{
    /**
     * What can go wrong.
     *
     * @hidden
     */
    public enum Kind
    {
        /** The member crashes and restarts after {@code amount}. A random part of its unsynced data survives. */
        CRASH,
        /** The member crashes at its {@code other}-th journal, disk or network call from now. */
        CRASH_INSIDE,
        /** All members die. */
        CRASH_ALL,
        /** The member does nothing for {@code amount}. */
        PAUSE,
        /** The link from member to other is cut in this direction. */
        CUT_ONE_WAY,
        /** The link between member and other is cut. */
        CUT,
        /** The leader is cut off; all other links work. */
        CUT_LEADER,
        /** The network is partitioned around the member. {@code other} is one of the {@code Shapes}. */
        SHAPE,
        /** The link between member and other is restored. */
        HEAL,
        /** All links work again. */
        HEAL_ALL,
        /** The link flaps. */
        FLAP,
        /** The member's wall clock steps by {@code amount}. */
        CLOCK_STEP,
        /** Each fsync takes {@code amount} longer for a while. */
        SLOW_DISK,
        /** The next fsync fails, which stops the member. */
        FAILING_DISK,
        /** The disk is full for the duration {@code amount}, which may extend beyond the fault phase. */
        FULL_DISK,
        /**
         * The member crashes, and a durable record is corrupted: its header if {@code other} is 0, otherwise its body.
         */
        ROT,
        /** A member is added, promoted, demoted, removed or replaced; {@code other} says which. */
        CHANGE_MEMBERS,
        /** The leader is asked to hand over to {@code other}. */
        HAND_OVER,
        /** The member is told to campaign. */
        CAMPAIGN,
        /** The leader closes a session, whether or not its client is alive. */
        EXPIRE,
        /** The link between the member and client {@code other} is cut for {@code amount}. */
        CLIENT_CUT,
        /**
         * Frames in flight between the member and a client are lost. The upper half of {@code other} selects the
         * streams.
         */
        CLIENT_LOSS,
        /** Client {@code other} is paused for {@code amount}. */
        CLIENT_PAUSE,
        /** Client {@code other} dies. */
        CLIENT_VANISH,
        /** A backup is taken. After {@code amount}, all members are replaced by new ones that are restored from it. */
        RESTORE
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.plan;

/**
 * One planned fault. All faults are chosen before the run starts, so that a failing run can be minimized by leaving
 * them out one by one.
 *
 * @param member the affected member, or the first end of a link.
 * @param other  the other end of a link, or a further parameter that depends on the kind.
 * @param amount a duration in nanoseconds.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
public record Fault(int number, long timeNs, Kind kind, int member, int other, long amount)
{
    /**
     * The kinds of fault.
     *
     * @hidden
     */
    public enum Kind
    {
        /** The member crashes, loses a random part of its unsynced data, and restarts after {@code amount}. */
        CRASH,
        /** The member crashes at its {@code other}-th journal, disk or network call from now. */
        CRASH_INSIDE,
        /** All members crash, and restart after {@code amount}. */
        CRASH_ALL,
        /** The member is paused for {@code amount}. */
        PAUSE,
        /** The link from {@code member} to {@code other} is cut in this direction only. */
        CUT_ONE_WAY,
        /** The link between {@code member} and {@code other} is cut in both directions. */
        CUT,
        /** The leader is cut off; all other links work. */
        CUT_LEADER,
        /** The network is partitioned around the member. {@code other} selects one of the {@link Shapes}. */
        SHAPE,
        /** The link between {@code member} and {@code other} is restored in both directions. */
        HEAL,
        /** All links work again. */
        HEAL_ALL,
        /**
         * The link between {@code member} and {@code other} goes down and up four times. It stays in each state for
         * {@code amount}.
         */
        FLAP,
        /** The member's wall clock jumps by {@code amount}. */
        CLOCK_STEP,
        /** Each fsync takes {@code amount} longer. This lasts for twice {@code amount}. */
        SLOW_DISK,
        /** The next fsync fails, which stops the member. */
        FAILING_DISK,
        /** The disk is full for {@code amount}, which may outlast the fault phase. */
        FULL_DISK,
        /** The member crashes, and a durable record is corrupted: its header if {@code other} is 0, else its body. */
        ROT,
        /** A member is added, promoted, demoted, removed or replaced; {@code other} selects the change. */
        CHANGE_MEMBERS,
        /** The leader is asked to transfer leadership to {@code other}. */
        HAND_OVER,
        /** The member is forced to start an election. */
        CAMPAIGN,
        /** The leader closes a session, whether or not its client is alive. */
        EXPIRE,
        /** The link between the member and client {@code other} is cut for {@code amount}. */
        CLIENT_CUT,
        /**
         * Frames in flight between the member and a client are lost. The lower 16 bits of {@code other} select the
         * client, and the upper bits select the affected streams.
         */
        CLIENT_LOSS,
        /** Client {@code other} is paused for {@code amount}. */
        CLIENT_PAUSE,
        /** Client {@code other} crashes. */
        CLIENT_VANISH,
        /** A backup is taken. After {@code amount}, all members are replaced by new ones restored from it. */
        RESTORE
    }
}

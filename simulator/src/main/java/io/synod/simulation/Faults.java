// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import io.synod.simulator.Fault;

/** Describes faults for failure reports. */
final class Faults
{
    private Faults()
    {
    }

    static String describe(final Fault fault)
    {
        final String member = "member " + fault.member();
        final String time = Texts.ofTime(fault.amount());
        return "FAULT: " + switch (fault.kind())
        {
            case CRASH -> member + " crashes for " + time;
            case CRASH_INSIDE -> member + " will crash in the middle of an operation";
            case CRASH_ALL -> "all members crash for " + time;
            case PAUSE -> member + " pauses for " + time;
            case SHAPE -> member + " is cut off from the others";
            case CUT -> "the link between members " + fault.member() + " and " + fault.other() + " is cut";
            case HEAL_ALL -> "all links are up again";
            case HAND_OVER -> "the leader transfers leadership to member " + fault.other();
            case CLOCK_STEP -> "the clock of " + member + " jumps by " + time;
            case EXPIRE -> "a session is closed by the leader";
            case CLIENT_CUT -> "a client is cut off from " + member + " for " + time;
            case CLIENT_LOSS -> "messages in flight between a client and " + member + " are lost";
            case CLIENT_PAUSE -> "a client pauses for " + time;
            case CLIENT_VANISH -> "a client crashes and restarts";
            case RESTORE -> "a backup is taken; in " + time + " the cluster is restored from it";
            default -> fault.kind() + " at " + member;
        };
    }
}

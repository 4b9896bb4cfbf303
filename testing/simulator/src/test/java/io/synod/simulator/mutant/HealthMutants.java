// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in handling stuck and diverging state machines. For {@link io.synod.simulator.run.MachineFaultsRun}. */
final class HealthMutants
{
    private static final String WATCH = "applier/MachineWatch.java";
    private static final String BRIDGE = "applier/MachineBridge.java";
    private static final String COMPARISON = "applier/StateComparison.java";
    private static final String DETECTOR = "machine/DivergenceDetector.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("A leader stays although a call of its state machine does not return", "H1", WATCH,
            "final boolean isStuck = callNs >= HAND_OVER_NS;", "final boolean isStuck = false;"),
        Mutant.of("A leader stays although its state machine falls behind", "H1", WATCH,
            "goalNs += stepNs;", "goalNs = 0;"),
        Mutant.of("A stuck member reports that it is ready to lead", "H2", BRIDGE,
            "gate.isSettled() && watch.isReady());", "gate.isSettled());"),
        Mutant.of("An idle state is sampled only once", "H3", COMPARISON,
            "RESAMPLE_NS = 1_000_000_000L;", "RESAMPLE_NS = 1_000_000_000_000L;"),
        Mutant.of("A sample that has changed without an entry is not sent", "H3", COMPARISON,
            "            detector.forgetSamples();\n            sender.repeatSamples(true);\n",
            "            detector.forgetSamples();\n"),
        Mutant.of("A changed sample is compared with the peers' old ones", "H4", COMPARISON,
            "detector.forgetSamples();", "hasNewSamples = true;"),
        Mutant.of("A log that only timers keep busy is never sampled", "H3", "machine/Sampler.java",
            "entry.timeNs() - lastTimeNs < MAX_PAUSE_NS;", "entry.timeNs() - lastTimeNs < -MAX_PAUSE_NS;"),
        Mutant.of("Samples are not exchanged when a link comes up", "H3", "applier/DigestLinks.java",
            "members != health.members || (linked & ~before) != MemberSet.EMPTY;", "members != health.members;"),
        Mutant.of("One peer is enough to outvote a member", "I20", DETECTOR,
            "MemberSet.size(votes) < majority", "MemberSet.size(votes) < 1"),
        Mutant.of("Digests are not sent again when states differ", "H7", COMPARISON,
            "sender.repeatDigests(nowNs);", ""),
        Mutant.of("An outvoted member stops before the digests arrive", "H7", COMPARISON,
            "stopNs = nowNs + LINGER_NS;", "stopNs = nowNs;"),
        Mutant.of("Only a difference from a majority is reported", "H4", DETECTOR,
            "        if (differing == MemberSet.EMPTY)\n", "        if (!isBacked)\n"),
        Mutant.of("A member answers although no majority has its state", "H4", "applier/MachineHealth.java",
            " && !isOutvoted && !isDisputed();", " && !isOutvoted;"),
        Mutant.of("A difference stands although the peer has restarted", "H6", DETECTOR,
            " && peers[from].stateId == stateId;", ";"),
        Mutant.of("A restarted member answers queries before its state is compared", "H5", "applier/ApplierAgent.java",
            "mayApply && mailbox.health().mayAnswer() ?", "mayApply ?"),
        Mutant.of("A restarted member answers commands before its state is compared", "H5", BRIDGE,
            "        if (!mailbox.health().mayAnswer())\n", "        if (length < 0)\n"));

    private HealthMutants()
    {
    }
}

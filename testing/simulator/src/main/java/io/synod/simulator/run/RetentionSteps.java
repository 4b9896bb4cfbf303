// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.journal.MappedJournal;
import io.synod.protocol.Entry;
import io.synod.replica.Replica;
import io.synod.retention.RetentionConfig;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.RetentionLimits;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimNode;
import io.synod.simulator.cluster.SimNodes;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/**
 * Simulates an operator who alters the retention of running logs, and checks what the logs keep:
 * <ul>
 * <li>E1: no command is deleted while the retention by age or by minimum size still covers it, unless the size cap
 * requires it.
 * <li>E2: an idle log is within its cap, and has no file that its minimum size does not need.
 * <li>E3: expired commands are deleted even from an idle log. So are their files, unless undecided slots still need
 * them.
 * <li>E4: a log sleeps until a command expires, and indefinitely if it has no commands.
 * </ul>
 */
final class RetentionSteps
{
    private static final long ALL = RetentionConfig.ALL;
    private static final long SECOND_NS = 1_000_000_000L;

    /** A retention age so long that the differences between the simulated wall clocks cannot make a command expire. */
    private static final long DAY_NS = 86_400 * SECOND_NS;

    /**
     * The time allowed for deleting expired commands. Deletion can be delayed by slow clocks, by a damaged snapshot,
     * and by the log's time, which advances at half speed while it is ahead of the leader's clock.
     */
    private static final long DELETION_NS = 60 * SECOND_NS;

    private final SimNodes nodes;
    private final SimRandom random;
    private final long segmentLength;
    private RetentionLimits limits;

    RetentionSteps(final SimOptions options, final SimNodes nodes)
    {
        this.nodes = nodes;
        random = new SimRandom(options.seed(), "retention");
        segmentLength = options.disks().segmentLength();
        limits = switch (random.between(0, 4))
        {
            case 0 -> new RetentionLimits(ALL, DAY_NS, ALL);
            case 1 -> new RetentionLimits(1L << 40, DAY_NS, segmentLength * random.between(2, 4));
            case 2 -> new RetentionLimits(segmentLength / 2, SECOND_NS / 10, ALL);
            case 3 -> new RetentionLimits(segmentLength * random.between(0, 2), ALL, ALL);
            default -> new RetentionLimits(ALL, random.between(0L, SECOND_NS), ALL);
        };
        propagateLimits();
    }

    /** Periodically passes the current limits to each running replica, as the catalog's agents do. */
    private void propagateLimits()
    {
        nodes.logs.forEach(log -> log.members.stream()
            .filter(member -> member.isAlive() && !limits.equals(member.snapshots.altered()))
            .forEach(member -> member.input(() -> member.snapshots.alter(limits))));
        nodes.events.after(SECOND_NS / 10, this::propagateLimits);
    }

    /** Lowers the retention step by step until the logs are empty. Call this when clients and faults have stopped. */
    void emptyIdleLogs(final IdleChecks checks, final long allMembers)
    {
        rest(checks, allMembers);
        if (random.chance(0.5))
        {
            limits = new RetentionLimits(0, ALL, ALL);
            rest(checks, allMembers);
        }
        limits = new RetentionLimits(ALL, SECOND_NS, ALL);
        if (random.chance(0.5))
        {
            nodes.events.runFor(random.between(0L, SECOND_NS));
            final SimNode node = random.pick(nodes.all);
            node.crash(SECOND_NS);
        }
        rest(checks, allMembers);
    }

    private void rest(final IdleChecks checks, final long allMembers)
    {
        nodes.events.runFor(DELETION_NS);
        nodes.logs.forEach(log -> log.members.stream().filter(SimMember::isAlive).forEach(this::checkDeleted));
        checks.awaitSleep(allMembers);
        checks.keepSleeping(DELETION_NS / 4);
    }

    private void checkDeleted(final SimMember member)
    {
        final Replica replica = member.replica();
        final MappedJournal journal = member.disk.journal().mapped;
        final long unneeded = replica.snapshots().unneededThrough(replica.decidedThrough());
        // A file is needed until all slots that were undecided when the next file began have been decided.
        // It is also needed while a later file has the entries of its hole, which can double the size.
        final long size = journal.tailPosition() - journal.firstPosition();
        final boolean isOverCap = size > limits.maxBytes() && journal.isTruncatable(replica.decidedThrough(),
            size / 2 > limits.maxBytes() ? Long.MAX_VALUE : journal.tailPosition() - limits.maxBytes() + segmentLength);
        Violation.check(!isOverCap, "E2", "an idle log exceeds its maximum size on member {}", member.memberId);
        final boolean isKeptBySize = limits.bytes() != ALL && (limits.ageNs() == ALL || limits.ageNs() <= SECOND_NS);
        Violation.check(!isKeptBySize || !journal.isTruncatable(unneeded, journal.positionKeeping(limits.bytes())),
            "E2", "an idle log keeps files on member {} that its minimum size does not need", member.memberId);
        if (limits.bytes() == ALL && limits.ageNs() <= SECOND_NS)
        {
            final Entry entry = new Entry();
            for (long slot = journal.firstSlotKept(); slot <= unneeded; slot++)
            {
                Violation.check(!journal.readHeader(slot, entry) || entry.commandCount() == 0, "E3",
                    "an idle log on member {} still has slot {}, whose commands have expired", member.memberId, slot);
            }
            final boolean hasUndecided = journal.isTruncatable(Long.MAX_VALUE, Long.MAX_VALUE) &&
                !journal.isTruncatable(replica.decidedThrough(), Long.MAX_VALUE);
            Violation.check(unneeded < replica.decidedThrough() || hasUndecided || !journal.hasDroppedRecords(), "E3",
                "member {} still uses a file that has expired commands", member.memberId);
            final long files = member.disk.storage.namesEnding(".segment").stream()
                .filter(name -> Long.parseLong(name.substring(0, name.indexOf('.')), 16) < journal.firstPositionKept())
                .count();
            Violation.check(files == 0, "E3", "member {} has not deleted {} files that it has truncated",
                member.memberId, files);
        }
    }
}

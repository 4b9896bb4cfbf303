// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import io.synod.MachineKind;
import io.synod.messaging.MessageLink;
import io.synod.messaging.MessageLinks;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.transactions.partition.StoreRepair;

/**
 * Makes the logs of a surviving member consistent with each other, for {@code synod recover}. The member's copies of
 * the logs may end at different points in time. This class replays them and appends commands that repair the
 * differences. It never removes a command.
 */
public final class Resolution
{
    private Resolution()
    {
    }

    /**
     * Repairs the copies, and returns the findings, most serious first.
     *
     * @param copies must have distinct names and ids.
     * @param kinds  the kinds of state machine, by name. If a log's kind is missing here, the flow of messages from
     *               that log is repaired without checks.
     */
    public static List<Finding> resolve(
        final Collection<? extends LogCopy> copies, final Map<String, MachineKind> kinds)
    {
        final List<Finding> findings = new ArrayList<>();
        final MessageLinks links = new MessageLinks(copies, kinds, findings::add);
        for (final MessageLink link : StoreRepair.repairAll(copies, links, findings::add))
        {
            link.repair(findings::add);
        }
        GroupRepair.repairAll(copies, kinds, links.repairPositions(findings::add), findings::add);
        KafkaRepair.repairAll(copies, kinds, findings::add);
        findings.sort(Comparator.comparing(Finding::kind));
        return findings;
    }
}

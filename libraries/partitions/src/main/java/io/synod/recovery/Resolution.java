// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.synod.MachineKind;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.MessageLink;
import io.synod.messaging.MessageLinks;
import io.synod.messaging.Messaging;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.store.StoreKind;
import io.synod.topics.format.TopicLogs;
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
        GroupRepair.repairAll(copies, kinds, links.repairPositions(findings::add), findings::add)
            .report(copies, findings::add);
        KafkaRepair.repairAll(copies, kinds, findings::add);
        findings.sort(Comparator.comparing(Finding::kind));
        return findings;
    }

    /**
     * Repairs only atomic appenders, their targets and consumer groups, and does nothing if there is no appender. It
     * uses no kind from the class path, so all members that restore one backup append the same commands.
     */
    public static List<Finding> resolveAppenders(final Collection<? extends LogCopy> copies)
    {
        return resolveAppenders(copies, Runtime.getRuntime().maxMemory());
    }

    static List<Finding> resolveAppenders(final Collection<? extends LogCopy> copies, final long heapBytes)
    {
        final MachineKind appender = new AtomicAppender.AppenderKind();
        final Predicate<LogCopy> isAppender = copy -> copy.options().machine().orElse("").equals(appender.name());
        final List<Finding> findings = new ArrayList<>();
        if (copies.stream().anyMatch(isAppender))
        {
            final Map<String, MachineKind> kinds =
                Map.of(appender.name(), appender, TopicLogs.GROUPS_KIND, new StoreKind());
            final MessageLinks links = new MessageLinks(
                copies.stream().filter(isAppender.or(copy -> !Messaging.hasOutbox(copy.options()))).toList(), kinds,
                findings::add, heapBytes);
            if (links.exceedHeap())
            {
                throw new SynodException(Reason.LIMIT_REACHED, "the appenders' messages that need a repair exceed a " +
                    "quarter of the heap: raise -Xmx in JAVA_TOOL_OPTIONS, and repeat the command");
            }
            links.all().forEach(link -> link.repair(findings::add));
            GroupRepair.repairAll(copies, kinds, links.repairPositions(findings::add), findings::add);
        }
        return findings;
    }
}

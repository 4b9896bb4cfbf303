// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.synod.soak.cluster.Member;
import io.synod.soak.ledger.Loss;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/**
 * Like {@link RecoverLog}, but the survivor has been down, and lacks records that consumers have read. The partition
 * must lose exactly those, and no consumer may skip the new records that reuse their sequences.
 */
final class RecoverLaggingLog extends TopicProcedure
{
    private static final Pattern REPLICA = Pattern.compile("\"member\":(\\d+),[^}]*\"lastSequence\":(\\d+)");
    private static final Pattern LAST_KEPT = Pattern.compile("Any commands after ([0-9,]+) are lost");

    RecoverLaggingLog(final SoakTopic topic)
    {
        super(topic);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final String log = topic.logOf(rig.random().nextInt(topic.partitions()));
        final int id = rig.idOf(log);
        final List<Member> others = new ArrayList<>(rig.cluster().members());
        final Member survivor = others.remove(rig.random().nextInt(others.size()));
        final long keptNs = System.nanoTime();
        final long kept = Collections.max(lastSequences(rig, log).values());
        rig.await(() -> lastSequences(rig, log).getOrDefault(survivor.id(), 0L) >= kept ?
            List.of() : List.of("member " + survivor.id() + " lacks the sequence " + kept + " of " + log));
        survivor.kill();
        final long goneNs = System.nanoTime();
        rig.awaitNewRecords(log);
        // Let the consumers read these records, and commit their offsets.
        rig.idle(6, 8);
        final long lost = Collections.max(lastSequences(rig, log).values());
        others.forEach(Member::kill);
        survivor.start();
        final String plan = RecoverLog.restartDamaged(rig, others, log, id);
        final long reported = LAST_KEPT.matcher(plan).results().findFirst()
            .map(found -> Long.valueOf(found.group(1).replace(",", ""))).orElseThrow();
        if (reported < kept || reported >= lost)
        {
            rig.ledger().violate("the dry run misreports the survivor's end", plan);
        }
        RecoverLog.recover(rig, log, Loss.rollback(List.of(log), keptNs, goneNs, System.nanoTime()));
    }

    /** The last decided sequence of each replica that responds, by member. */
    private static Map<Integer, Long> lastSequences(final Rig rig, final String log) throws IOException
    {
        return REPLICA.matcher(rig.cluster().synod("log describe " + log + " --json").output()).results()
            .collect(Collectors.toMap(each -> Integer.valueOf(each.group(1)), each -> Long.valueOf(each.group(2))));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.SoakTopic;

/** A procedure that exists once for each of several topics. */
abstract class TopicProcedure implements Procedure
{
    final SoakTopic topic;

    TopicProcedure(final SoakTopic topic)
    {
        this.topic = topic;
    }

    @Override
    public final String name()
    {
        return topic.prefix() + Procedure.super.name();
    }

    @Override
    public Optional<String> unmetNeed(final Rig rig)
    {
        return rig.topics().contains(topic) ? Optional.empty() : Optional.of("Kafka transactions");
    }

    /** The topic's current number of partitions. */
    final int partitions(final Rig rig) throws IOException
    {
        final String topics = rig.synod("topic list --timeout 120s");
        final Matcher row = Pattern.compile("(?m)^" + topic.name() + " +(\\d+) ").matcher(topics);
        if (!row.find())
        {
            throw new IllegalStateException("'synod topic list' does not show " + topic.name() + ":\n" + topics);
        }
        return Integer.parseInt(row.group(1));
    }

    final String anyGroup(final Rig rig)
    {
        return topic.groups().get(rig.random().nextInt(topic.groups().size()));
    }

    final void expectGap(final Rig rig, final String log) throws Exception
    {
        rig.expectFindingSoon("the topic '" + topic.name() + "' lacks the log " + log);
    }

    /** Follows the advice of {@code doctor}. Native clients get that advice in their errors, and wait for it. */
    final void repairForKafka(final Rig rig) throws Exception
    {
        if (topic.isKafka())
        {
            rig.synod("topic repair " + topic.name() + " --timeout 120s");
        }
    }
}

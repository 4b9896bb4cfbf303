// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;

/** Lets the records of an idle topic expire, sometimes across a crash, and searches the disks for them. */
final class ExpireTopic implements Procedure
{
    @Override
    public void apply(final Rig rig) throws Exception
    {
        final String topic = rig.newName("expiring");
        final String text = "a record of " + topic + ".";
        Files.writeString(rig.shell().directory().resolve("expiring"),
            (text + "\n").repeat(1 + rig.random().nextInt(20_000)));
        rig.synod("topic create " + topic + " --partitions 2 --retention-age 1s");
        rig.synod("topic produce " + topic + " --file expiring --quiet --timeout 120s");
        if (rig.random().nextBoolean())
        {
            final Member member = rig.anyMember();
            rig.idle(0, 7);
            member.kill();
            member.start();
        }
        rig.await(() ->
        {
            final List<String> problems = new ArrayList<>();
            for (final Member member : rig.cluster().members())
            {
                member.disk().filesWith(text).forEach(file -> problems.add(file + " has an expired record"));
            }
            return problems;
        });
        rig.await(() ->
        {
            final Outcome read = rig.cluster().synod("topic consume " + topic + " --limit 1 --idle 3s");
            return read.output().contains(text) ? List.of("an expired record is read") : Rig.problemOf(read);
        });
        rig.synod("topic drop " + topic + " --timeout 120s");
    }
}

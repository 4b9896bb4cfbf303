// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.nio.file.Files;
import java.util.List;

import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Grant;
import io.synod.soak.workloads.Orders;

/** A consumer tries to produce, to change another group and to drop its topic. Each attempt must be rejected. */
final class ExceedRights implements Procedure
{
    private static final int MISSING_RIGHT = 2;

    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final String other = Orders.GROUPS.get(0);
        // The name of the consumer's own group is a prefix of the other group's name.
        final Grant consumer =
            new Grant(rig.newName("consumer"), "--grant consume=" + Orders.TOPIC + ":" + other.substring(0, 4));
        Files.writeString(rig.shell().directory().resolve("forged"), "forged\n");
        rig.issue(consumer);
        for (final String command : List.of("topic produce " + Orders.TOPIC + " --file forged",
            "group delete " + Orders.TOPIC + " " + other, "topic drop " + Orders.TOPIC))
        {
            final Outcome outcome = rig.cluster().synod(command + " --timeout 120s", consumer.file());
            if (outcome.exitCode() != MISSING_RIGHT || !outcome.output().contains("--grant"))
            {
                rig.ledger().violate("a consumer is not told that it lacks a grant", outcome.toString());
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.NamedStore;
import io.synod.soak.workloads.SoakTopic;

/**
 * Restarts a member with a damaged replica of a named log or of the catalog. The cluster must replace the replica
 * without an operator's help.
 */
final class DamageReplica implements Procedure
{
    private static final int CATALOG = 1;

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final int id = rig.random().nextInt(4) == 0 ?
            CATALOG : rig.idOf(anyLog(rig, rig.topics().get(rig.random().nextInt(rig.topics().size()))));
        final Member member = rig.anyMember();
        final Path replica = member.disk().replica(id);
        member.kill();
        if (rig.random().nextBoolean())
        {
            overwrite(replica.resolve("plan"));
        }
        damage(replica);
        member.start();
        rig.await(() -> isRepaired(replica) ? List.of() : List.of(replica + " is not replaced"));
        rig.awaitHealthy();
        rig.awaitNoMoves();
    }

    /** A log that has a replica on each of the three members. */
    static String anyLog(final Rig rig)
    {
        return anyLog(rig, rig.random().nextInt(3) == 0 ? SoakTopic.CLICKS : SoakTopic.ORDERS);
    }

    /** A partition of the topic; or, instead of a native one, sometimes a store. */
    static String anyLog(final Rig rig, final SoakTopic topic)
    {
        return !topic.isKafka() && rig.random().nextBoolean() ?
            NamedStore.LOG : topic.logOf(rig.random().nextInt(topic.partitions()));
    }

    /** Makes the journal of a stopped member's replica unreadable. */
    static void damage(final Path replica) throws IOException
    {
        overwrite(replica.resolve("journal/identity"));
    }

    private static void overwrite(final Path file) throws IOException
    {
        Files.writeString(file, "not the original", StandardOpenOption.WRITE);
    }

    private static boolean isRepaired(final Path replica)
    {
        try
        {
            return Files.readAllBytes(replica.resolve("journal/identity"))[0] != 'n';
        }
        catch (final IOException ex)
        {
            // The old directory is gone, and the new one is not complete yet.
            return false;
        }
    }
}

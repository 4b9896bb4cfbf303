// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

import io.synod.soak.cluster.Member;
import io.synod.soak.cluster.Outcome;
import io.synod.soak.rig.Rig;

/** Lets a topic fill every disk, and frees the disks with one {@code topic alter}. No member restarts. */
final class AlterFullTopic implements Procedure
{
    private static final int RECORD_LENGTH = 100_000;

    /** The records amount to three times the size cap that {@code topic alter} sets. */
    private static final int RECORDS = 500;
    private static final long FREED_BYTES = 8 << 20;

    @Override
    public Optional<String> unmetNeed(final Rig rig)
    {
        return FillDisk.needOfTmpfs(rig);
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final List<Member> members = rig.cluster().members();
        final String topic = rig.newName("flood");
        final String line = "x".repeat(RECORD_LENGTH) + "\n";
        Files.writeString(rig.shell().directory().resolve("flood"), line.repeat(RECORDS));
        Files.writeString(rig.shell().directory().resolve("drops"), line.repeat(30));
        rig.synod("topic create " + topic + " --partitions 1");
        rig.awaitNoMoves();
        rig.synod("topic produce " + topic + " --file flood --quiet --timeout 120s");
        for (final Member member : members)
        {
            member.disk().fill();
        }
        // Use up the preallocated journal files. This producer cannot finish, so its outcome is ignored.
        rig.cluster().synod("topic produce " + topic + " --file drops --quiet --timeout 5s");
        rig.expectFull(members);

        rig.synod("topic alter " + topic + " --retention-max-bytes 16m --timeout 120s");

        rig.await(() -> members.stream().filter(member -> member.disk().freeBytes() < FREED_BYTES)
            .map(member -> "the disk of member " + member.id() + " is still full").toList());
        rig.synod("topic produce " + topic + " --file drops --quiet --timeout 120s");
        for (final Member member : members)
        {
            member.disk().free();
        }
        final Outcome read = rig.cluster().synod("topic consume " + topic + " --limit 1");
        final long oldest = Long.parseLong(read.orThrow().replaceFirst("(?s).*?\\b0\\s+(\\d+)\\s.*", "$1"));
        if (oldest == 1 || oldest > RECORDS + 60 - 100)
        {
            rig.ledger().violate("a cap of 16 MiB keeps too much or too little", topic + " starts at " + oldest);
        }
        rig.synod("topic drop " + topic + " --timeout 120s");
    }
}

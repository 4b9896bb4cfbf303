// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/**
 * Fills the disk of one member or of all members, and appends until the main log has used up its preallocated files.
 * Then frees the space again.
 */
final class FillDisk implements Procedure
{
    @Override
    public Optional<String> unmetNeed(final Rig rig)
    {
        return needOfTmpfs(rig);
    }

    static Optional<String> needOfTmpfs(final Rig rig)
    {
        return rig.cluster().members().get(0).disk().canFill() ?
            Optional.empty() : Optional.of("a tmpfs, and so root and production=false");
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        final List<Member> members = rig.random().nextBoolean() ? rig.cluster().members() : List.of(rig.anyMember());
        Files.writeString(rig.shell().directory().resolve("filler"), ("x".repeat(20_000) + "\n").repeat(150));
        for (final Member member : members)
        {
            member.disk().fill();
        }
        // The append cannot finish if all disks are full.
        rig.cluster().synod("append --file filler --timeout 5s");
        rig.expectFull(members);
        rig.idle(2, 8);
        for (final Member member : members)
        {
            member.disk().free();
        }
    }
}

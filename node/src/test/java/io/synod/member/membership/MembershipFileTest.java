// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.StorageFault;
import io.synod.quorum.Quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The file that says who the members are, on a disk that refuses it. */
final class MembershipFileTest
{
    @TempDir
    private Path directory;

    private static KnownMembers members(final int epoch)
    {
        final MemberTable table = new MemberTable();
        table.set(0, 7, "127.0.0.1:1");
        table.vote(0);
        return new KnownMembers(table.describe(epoch, Quorum.majority(1)), 5, 9);
    }

    @Test
    void whatCannotBeWrittenLeavesTheOldFileAndMayBeTriedAgain() throws IOException
    {
        final MembershipFile file = new MembershipFile(directory);
        assertNull(file.tryWrite(members(2)));
        final Path obstacle = Files.createDirectories(directory.resolve("membership.tmp/not-empty"));

        assertNotNull(file.tryWrite(members(3)));
        assertThrows(StorageFault.class, () -> file.write(members(3)), "a first start cannot do without it");
        assertEquals(members(2), file.read());

        Files.delete(obstacle);
        assertNull(file.tryWrite(members(3)));
        assertEquals(members(3), file.read());
    }
}

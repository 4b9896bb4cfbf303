// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.member.storage.OpenFiles.Usage;
import io.synod.server.DeskConfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OpenFilesTest
{
    private final DeskConfig desk = new DeskConfig(1, 1_000_000_000, 1024, 100, 10);

    @TempDir
    private Path directory;

    @Test
    void keepsDescriptorsBackForTheJournal()
    {
        assertSame(desk, OpenFiles.limit(desk, new Usage(100, 4096)));
        assertSame(desk, OpenFiles.limit(desk, new Usage(0, Integer.MAX_VALUE)));
        final DeskConfig limited = OpenFiles.limit(desk, new Usage(100, 1024));
        assertEquals(876, limited.maxConnections());
        assertFalse(new Usage(100 + limited.maxConnections() - 1, 1024).isCritical());
        assertTrue(new Usage(100 + limited.maxConnections(), 1024).isCritical());
        assertEquals(1, OpenFiles.limit(desk, new Usage(70, 80)).maxConnections());
    }

    @Test
    void readsTheLimitOfTheProcess() throws IOException
    {
        final Path limits = directory.resolve("limits");
        assertEquals(Integer.MAX_VALUE, OpenFiles.limitOf(limits));
        Files.writeString(limits, """
            Limit                     Soft Limit           Hard Limit           Units
            Max processes             95967                95967                processes
            Max open files            1024                 524288               files
            """);
        assertEquals(1024, OpenFiles.limitOf(limits));
        Files.writeString(limits, "Max open files            unlimited            unlimited            files\n");
        assertEquals(Integer.MAX_VALUE, OpenFiles.limitOf(limits));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class HarnessTest
{
    @TempDir
    private Path directory;

    @Test
    void anPreviousReleaseGetsNoClassOrProviderOfThisOne() throws IOException
    {
        final List<String> names = List.of(
            "io/synod/bench/load/MemberMain.class", "META-INF/services/io.synod.bench.system.Contender",
            "io/synod/node/SynodNode.class", "META-INF/services/io.synod.MachineKind");
        final Path jar = directory.resolve("benchmarks.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar)))
        {
            for (final String name : names)
            {
                out.putNextEntry(new ZipEntry(name));
            }
        }
        try (ZipFile copy = new ZipFile(Harness.extract(jar).toFile()))
        {
            assertEquals(names.subList(0, 2), copy.stream().map(ZipEntry::getName).toList());
        }
    }
}

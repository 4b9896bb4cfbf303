// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import io.synod.bench.load.RunFailure;
import io.synod.bench.system.Contender;

/** The benchmark's own classes, without the release of Synod that {@code benchmarks.jar} also contains. */
public final class Harness
{
    private static final List<String> CONTENTS =
        List.of("io/synod/bench", "META-INF/services/" + Contender.class.getName());

    private Harness()
    {
    }

    /** Returns a directory, or a jar that lasts until this process exits. */
    public static Path classPath()
    {
        try
        {
            final Path source = Path.of(Harness.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            return Files.isDirectory(source) ? source : extract(source);
        }
        catch (final IOException | URISyntaxException ex)
        {
            throw new RunFailure("cannot copy the benchmark's classes to java.io.tmpdir: " + ex);
        }
    }

    static Path extract(final Path jar) throws IOException
    {
        final Path copy = Files.createTempFile("synod-harness", ".jar");
        copy.toFile().deleteOnExit();
        try (ZipFile in = new ZipFile(jar.toFile());
            ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy))))
        {
            for (final ZipEntry entry : Collections.list(in.entries()))
            {
                if (CONTENTS.stream().anyMatch(entry.getName()::startsWith))
                {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    in.getInputStream(entry).transferTo(out);
                }
            }
        }
        return copy;
    }
}

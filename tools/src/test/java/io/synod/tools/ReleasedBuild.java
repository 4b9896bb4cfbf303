// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Builds a release from the history of this checkout, with that release's own libraries. */
final class ReleasedBuild
{
    static final String LAST_RELEASE = "1.1.0";

    private ReleasedBuild()
    {
    }

    /**
     * Returns the path of the release's {@code synod.jar}. A later call finds it built.
     *
     * @param directory gets the output of the build.
     */
    static String jarOf(final String release, final Path directory) throws IOException, InterruptedException
    {
        final Path home = Path.of("target/releases", release).toAbsolutePath();
        final Path log = directory.resolve("build");
        final int exitCode = new ProcessBuilder("../testing/soak/build-release", home.toString(), release, "tools")
            .redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
        assertEquals(0, exitCode, Files.readString(log));
        return home.resolve("tools/target/synod.jar").toString();
    }
}

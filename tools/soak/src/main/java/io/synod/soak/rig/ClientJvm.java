// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The JVM flags of the application, which must leave most of two cores to the members. */
final class ClientJvm
{
    /** Only C2 uses the CPU's AES instructions. Without them, a full datagram takes about twenty times as long. */
    private static final String C2_FOR_CIPHERS = """
        [{"match": "com/sun/crypto/provider/*.*", "c2": {"Exclude": false}},
         {"match": "*.*", "c2": {"Exclude": true}}]
        """;

    private ClientJvm()
    {
    }

    /** Returns a mutable list. The flags may refer to {@code directives}, which this method then writes. */
    static List<String> flags(final Conditions conditions, final Path directives) throws IOException
    {
        final List<String> flags = new ArrayList<>(List.of("-Xmx256m", "-Xmn16m", "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr", "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote", "-XX:+UseTransparentHugePages"));
        if (conditions.hasLoad() || conditions.isProduction())
        {
            Files.writeString(directives, C2_FOR_CIPHERS);
            flags.add("-XX:CompileCommand=quiet");
            flags.add("-XX:CompilerDirectivesFile=" + directives.toAbsolutePath());
        }
        else
        {
            flags.add("-XX:TieredStopAtLevel=1");
        }
        return flags;
    }
}

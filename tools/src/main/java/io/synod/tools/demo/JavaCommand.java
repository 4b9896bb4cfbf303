// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.synod.testkit.JavaProcess;

/** Builds the command line that starts this program in another process. */
final class JavaCommand
{
    private static final String MAIN_CLASS = "io.synod.tools.SynodCommand";

    private JavaCommand()
    {
    }

    /**
     * If this program does not run from its jar, the command has the main class and flags that the manifest of the jar
     * would give.
     */
    static List<String> of(final List<String> arguments)
    {
        final List<String> command = new ArrayList<>();
        command.add(JavaProcess.java());
        // Three of these share the user's machine: use little memory and few threads.
        command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // The class archive that the synod script has given to this process.
        Stream.of(ProcessHandle.current().info().arguments().orElse(new String[0]))
            .filter(flag -> flag.matches("-XX:(SharedArchiveFile|AOTCache)=.*|-Xlog:(cds|aot).*"))
            .forEach(command::add);
        // The demo's own clients use these credentials, so its members need them too.
        final String keys = System.getProperty("synod.keys");
        if (keys != null)
        {
            command.add("-Dsynod.keys=" + keys);
        }
        final String classPath = System.getProperty("java.class.path");
        if (classPath.endsWith("synod.jar") && !classPath.contains(File.pathSeparator))
        {
            command.addAll(List.of("-jar", classPath));
        }
        else
        {
            command.addAll(List.of(
                "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", classPath, MAIN_CLASS));
        }
        command.addAll(arguments);
        return command;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.synod.processes.FreePorts;
import io.synod.protocol.Role;
import io.synod.testkit.ClassPath;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.JavaProcess;
import io.synod.tools.SynodCommand;
import io.synod.transport.aeron.TransportConfig;

/** The members of the demo, each a {@code synod node} process. */
final class DemoCluster implements AutoCloseable
{
    final String members;
    final List<DemoMember> all;
    final Path directory;
    final boolean isTemporary;
    /** Further options for all members, as {@code name=value}. */
    final List<String> options = new ArrayList<>();
    final ClusterLauncher<DemoMember> launcher;

    /** Chooses ports and creates the directory (a temporary one if {@code given} is null). Starts no process. */
    DemoCluster(final int count, final Path given)
    {
        members = FreePorts.members(count);
        isTemporary = given == null;
        launcher = new ClusterLauncher<>(count, given, DemoMember::new, this::command);
        all = launcher.members();
        directory = launcher.directory();
    }

    private ProcessBuilder command(final int memberId)
    {
        final List<String> arguments = new ArrayList<>(List.of(
            "node", "--id", Integer.toString(memberId), "--members", members,
            "--dir", launcher.dataOf(memberId).toString(), "--until-stdin-closes",
            // Use the same datagram size as between machines, instead of the larger default for loopback.
            "--set", "transport.loopbackMtuLength=" + TransportConfig.defaults().mtuLength(),
            "--set", "transport.driverDirectory=" + launcher.newMemoryPath()));
        options.forEach(option -> arguments.addAll(List.of("--set", option)));
        return synod(arguments);
    }

    /** Builds the command that runs {@code synod} in another process. */
    private static ProcessBuilder synod(final List<String> arguments)
    {
        // Several such processes share the user's machine, so each uses little memory and few threads.
        final List<String> flags = new ArrayList<>(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // Pass on the class data sharing archive that the synod script has given to this process.
        Stream.of(ProcessHandle.current().info().arguments().orElse(new String[0]))
            .filter(flag -> flag.matches("-XX:(SharedArchiveFile|AOTCache)=.*|-Xlog:(cds|aot).*"))
            .forEach(flags::add);
        // The script puts synod.jar first. A member needs nothing else, and only so does the archive fit on JDK 25.
        final String first = ClassPath.ofThisJvm().split(File.pathSeparator, 2)[0];
        final ProcessBuilder builder = first.endsWith("synod.jar") ? JavaProcess.jvm(flags, "-jar", first) :
            JavaProcess.command(flags, ClassPath.ofThisJvm(), SynodCommand.class.getName());
        builder.command().addAll(arguments);
        return builder;
    }

    /** The address of one member, for a client that reads only from it. */
    String only(final DemoMember member)
    {
        return members.split(",", -1)[member.memberId];
    }

    /** The member that leads at the highest ballot; null if none leads. */
    DemoMember leader()
    {
        final int leader = launcher.leader(
            id -> all.get(id).counter("role") == Role.LEADER.ordinal() ? all.get(id).counter("leaderBallot") : 0);
        return leader < 0 ? null : all.get(leader);
    }

    @Override
    public void close()
    {
        launcher.close();
    }
}

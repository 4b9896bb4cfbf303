// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import org.agrona.IoUtil;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;
import io.synod.bench.system.Contender;

/** The base of the commands that measure one Synod cluster, without comparing it with other systems. */
abstract class SynodCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options;

    /** What each client does. */
    abstract Load load();

    /** What runs: Synod, or what is built on it. */
    String contender()
    {
        return "synod";
    }

    /** JVM options for each process, in addition to those from the command line. */
    List<String> jvmOptions(final Path directory)
    {
        return List.of();
    }

    /** Runs the measurement, and returns the result as Markdown. */
    abstract String measure(Launch launch) throws IOException;

    /** All that a run needs to begin. The directory of the spec exists, and is empty. */
    record Launch(RunSpec spec, Contender contender, List<String> jvmOptions, String classPath)
    {
        Processes processes()
        {
            return new Processes(spec, contender, jvmOptions, classPath);
        }

        ClusterRun run()
        {
            return new ClusterRun(spec, contender, jvmOptions, classPath);
        }
    }

    @Override
    public final Integer call() throws IOException
    {
        options.check();
        final Path directory = options.out().resolve("run-1");
        final ClusterSetup setup = new ClusterSetup(
            options.members(), FreePorts.find((options.members() + 1) * ClusterSetup.PORTS), directory,
            options.isForced(), options.mtuLength(), FailOver.DEFAULT, options.settings());
        final Contender contender = options.classPaths().load(contender());
        final List<String> jvmOptions = new ArrayList<>(options.jvmOptions());
        jvmOptions.addAll(jvmOptions(directory));
        final RunSpec runSpec = new RunSpec(contender(), load(), setup);
        RunDirectory.create(directory);
        final String found =
            measure(new Launch(runSpec, contender, jvmOptions, options.classPaths().of(contender())));
        // Gigabytes of journals. After a failure they are kept, with the logs.
        IoUtil.delete(directory.toFile(), false);
        final String text = found + "\n" + options.members() + " members; " + Report.machine() + ". `" +
            Report.command(spec) + "`\n\n- " + contender.settings(setup) + "\n- JVM flags: " +
            Processes.describeFlags(jvmOptions, contender) + "\n";
        Files.writeString(options.out().resolve("report.md"), text);
        spec.commandLine().getOut().println(text);
        spec.commandLine().getOut().println("written to " + options.out());
        return 0;
    }
}

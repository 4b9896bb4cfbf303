// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.support.Daemon;
import io.synod.support.FileTrees;
import io.synod.tools.cli.LocalPorts;

/**
 * Runs a member and the common commands once, in this process. The {@code synod} script uses this run to build a class
 * data sharing archive, so that later commands start faster.
 */
@Command(name = "warm-up", hidden = true)
final class WarmUpCommand implements Callable<Integer>
{
    private static final long STOP_SECONDS = 60;
    private static final int TRAINING_COMMANDS = 1_000_000;

    @Option(names = "--profiles", hidden = true, description = "Also runs three members under load.")
    private boolean wantsProfiles;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException, TimeoutException
    {
        final Path directory = Files.createTempDirectory("synod-warm-up-");
        final String members = LocalPorts.members(1);
        final int httpPort = LocalPorts.find(1)[0];
        final Pipe input = Pipe.open();
        System.setIn(Channels.newInputStream(input.source()));
        final FutureTask<Integer> member = new FutureTask<>(() -> run(members,
            "node", "--id", "0", "--dir", directory.resolve("member").toString(), "--until-stdin-closes",
            "--http", "127.0.0.1:" + httpPort, "--set", "namedLogs=true", "--set", "segmentLength=4m"));
        Daemon.start("synod-warm-up", member);
        try
        {
            final int exitCode = runClients(members, Files.writeString(directory.resolve("line"), "line\n").toString());
            for (final String page : List.of("readyz", "metrics"))
            {
                final HttpURLConnection request = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + httpPort + "/" + page).toURL().openConnection(Proxy.NO_PROXY);
                request.getResponseCode();
                request.disconnect();
            }
            if (wantsProfiles && exitCode == 0 && new TrainingLoad().run(directory, TRAINING_COMMANDS) == 0)
            {
                throw new TimeoutException("three members on loopback acknowledged no command");
            }
            return exitCode;
        }
        finally
        {
            input.sink().close();
            member.get(STOP_SECONDS, TimeUnit.SECONDS);
            FileTrees.tryDelete(directory);
        }
    }

    private static int runClients(final String members, final String file)
    {
        for (final List<String> command : List.of(
            List.of("append", "--file", file, "--timeout", "60s"),
            List.of("tail"),
            List.of("topic", "create", "first", "--partitions", "1", "--replicas", "1"),
            List.of("topic", "produce", "first", "--file", file),
            List.of("topic", "consume", "first", "--group", "first", "--limit", "1"),
            List.of("status")))
        {
            final int exitCode = run(members, command.toArray(String[]::new));
            if (exitCode != 0)
            {
                return exitCode;
            }
        }
        // The doctor's findings about this machine do not matter here.
        run(members, "doctor");
        return 0;
    }

    private static int run(final String members, final String... command)
    {
        final String[] args = Stream.concat(Stream.of(command), Stream.of("--members", members)).toArray(String[]::new);
        return SynodCommand.commandLine(args).setOut(new PrintWriter(Writer.nullWriter())).execute(args);
    }
}

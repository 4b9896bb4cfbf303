// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.nats;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Member;
import io.synod.bench.system.ServerProgram;
import io.synod.bench.system.SubjectTurns;
import io.synod.bench.system.Subscribers;
import io.synod.testkit.JavaProcess;

/** Runs a NATS JetStream server as a child of each member process, and connects with the NATS Java client. */
public final class NatsContender implements Contender
{
    private static final ServerProgram PROGRAM =
        new ServerProgram("nats.program", "/usr/sbin/nats-server", "nats-server");
    private static final int ROUTE_PORT = 1;

    private String version;

    @Override
    public String name()
    {
        return "nats";
    }

    @Override
    public boolean survivesItsLeader()
    {
        return false;
    }

    @Override
    public String settings(final ClusterSetup setup)
    {
        if (setup.options().containsKey(SubjectTurns.OPTION))
        {
            return version(setup) + "; one file stream, " + (setup.isForced() ? "sync_interval: always" :
                "fsync every 2 minutes (its default)") + "; publishAsync with the expected last subject sequence";
        }
        if (setup.options().containsKey(BROADCAST))
        {
            return version(setup) + "; one file stream, fsync every 2 minutes (its default); publishAsync, and an " +
                "ordered consumer for each subscriber, with one connection and dispatcher per process";
        }
        return "one file stream per partition, " + (setup.isForced() ?
            "fsync before each acknowledgement (sync_interval: always, which needs NATS 2.10)" :
            "fsync every 2 minutes (its default)") +
            "; publishAsync, and an unreplicated push consumer per stream that acknowledges cumulatively once a second";
    }

    @Override
    public Member startMember(final ClusterSetup setup, final int memberId) throws IOException
    {
        final String program = PROGRAM.path(setup.options());
        final Path directory = Files.createDirectories(setup.directoryOf(memberId));
        final Path config = Files.writeString(directory.resolve("nats.conf"), config(setup, memberId));
        // No single server is the leader, as each leads some streams. Report member 0 arbitrarily.
        return Member.ofProgram(
            List.of(program, "-c", config.toString()), directory.resolve("nats.log"), () -> memberId == 0);
    }

    private static String config(final ClusterSetup setup, final int memberId)
    {
        final String routes = IntStream.range(0, setup.members()).filter(id -> id != memberId)
            .mapToObj(id -> "\"nats://" + setup.address(id, ROUTE_PORT) + "\"").collect(Collectors.joining(", "));
        return "server_name: member" + memberId + "\nlisten: \"" + setup.address(memberId, 0) + "\"\n" +
            "jetstream { store_dir: \"" + setup.directoryOf(memberId).resolve("store") + "\"" +
            (setup.isForced() ? ", sync_interval: always" : "") + " }\n" +
            "cluster { name: bench, listen: \"" + setup.address(memberId, ROUTE_PORT) + "\", routes: [" + routes +
            "] }\n";
    }

    @Override
    public Client connect(final ClusterSetup setup) throws Exception
    {
        return setup.options().containsKey(BROADCAST) || setup.options().containsKey(SubjectTurns.OPTION) ?
            new NatsWriter(setup) : new NatsLoad(setup).ready();
    }

    @Override
    public boolean isBroker()
    {
        return true;
    }

    @Override
    public boolean hasSubscribers()
    {
        return true;
    }

    @Override
    public Subscribers subscribe(
        final ClusterSetup setup, final int processId, final long firstNumber,
        final List<? extends Subscribers.Handler> handlers) throws Exception
    {
        return new NatsSubscribers(setup, firstNumber, handlers);
    }

    @Override
    public Optional<String> obstacle(final Map<String, String> options)
    {
        return PROGRAM.obstacle(options);
    }

    /** Asks the program only once, because the report is written after each measurement. */
    private String version(final ClusterSetup setup)
    {
        try
        {
            if (version == null)
            {
                version =
                    JavaProcess.outputOf(new ProcessBuilder(PROGRAM.path(setup.options()), "--version")).strip();
            }
            return version;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }
}

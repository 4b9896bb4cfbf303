// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.diagnosis.StatusFormat;
import io.synod.machines.MachineLog;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.protocol.ConfigException;
import io.synod.tools.cli.ClusterOptions;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.StopSignal;
import io.synod.tools.cli.ToolCommand;
import io.synod.transport.aeron.Credentials;
import io.synod.transport.keys.Party;
import io.synod.tree.TreeMachine;
import io.synod.zookeeper.snapshot.ImportOmissions;
import io.synod.zookeeper.snapshot.ZooKeeperData;

/** The command {@code synod zookeeper import}, which copies a stopped ZooKeeper's nodes into a Synod cluster. */
@Command(
    name = "import",
    description = {
        "Imports the nodes of a stopped ZooKeeper from its snapshots and transaction logs.",
        "Nodes keep their data, ACLs, versions, timestamps and sequence counters. Sessions, ephemeral nodes and " +
            "quotas are not imported. The command first checks that the members accept the largest node. If an " +
            "import is interrupted, run the same command again to resume it."
    },
    footer = {
        "",
        "Example:",
        "  M=0=127.0.0.1:20110,1=127.0.0.1:20120,2=127.0.0.1:20130",
        "  synod zookeeper import /var/lib/zookeeper --members $M",
        "",
        "Exit codes: 0 success; 1 the files cannot be read, or the import is incomplete; 2 invalid usage, or " +
            "the cluster already has nodes; 3 no leader answers."
    })
final class ImportCommand extends ToolCommand implements Callable<Integer>
{
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_NAMES = 3;
    /** The authentication schemes that the gateway supports. */
    private static final Set<String> SCHEMES = Set.of("world", "digest", "ip", "x509");

    @Parameters(
        paramLabel = "SNAPSHOT-DIRECTORY",
        description = "ZooKeeper's dataDir, which contains version-2, or a copy of it.")
    private Path directory;

    @Option(
        names = "--log-directory",
        paramLabel = "DIR",
        description = "ZooKeeper's dataLogDir, or a copy of it. Default: the snapshot directory.")
    private Path logDirectory;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() throws InterruptedException
    {
        final ClientConfig config = cluster.toConfig();
        final Party party = Credentials.party(config.transport());
        party.require(Party.Right.APPEND);
        party.require(Party.Right.ADMINISTER);
        final ZooKeeperData data;
        try
        {
            data = ZooKeeperData.read(existing(directory), existing(logDirectory == null ? directory : logDirectory),
                this::printError);
        }
        catch (final IOException ex)
        {
            return printError("nothing was imported: " + Mistakes.reasonOf(ex));
        }
        try (StopSignal stop = new StopSignal())
        {
            return send(data, config, stop);
        }
    }

    private int send(final ZooKeeperData data, final ClientConfig config, final StopSignal stop)
        throws InterruptedException
    {
        try (SynodClient client = config.connect())
        {
            if (!client.awaitLeader(LEADER_TIMEOUT))
            {
                return printError("no leader of " + config.members() + " answers; run 'synod doctor'",
                    Exit.UNREACHABLE);
            }
            // Report before closing the client: after a stop signal, the process may exit during the close.
            try
            {
                new ImportRun(MachineLog.of(client, TreeMachine.NAME), data, this::printError, stop::isRequested).run();
                report(data);
                return Exit.OK;
            }
            catch (final ImportRun.IncompleteException ex)
            {
                return printError(ex.getMessage());
            }
        }
    }

    private static Path existing(final Path directory)
    {
        if (!Files.isDirectory(directory))
        {
            throw new ConfigException(
                directory + " must be a directory: the dataDir or dataLogDir from zoo.cfg, or a copy of it");
        }
        return directory;
    }

    private void report(final ZooKeeperData data)
    {
        final ImportOmissions left = data.leftOut();
        print(StatusFormat.number(data.nodes().size()) + " nodes, as they were at zxid 0x" +
            Long.toHexString(data.lastZxid()));
        printOmitted("sessions (" + left.sessions() + ") with ephemeral nodes", left.ephemeral());
        printOmitted("quotas", left.quotas());
        final Map<String, String> unsupported = new TreeMap<>();
        data.nodes().forEach(node -> node.acl().stream().map(entry -> entry.identity().scheme())
            .filter(scheme -> !SCHEMES.contains(scheme)).forEach(scheme ->
                unsupported.putIfAbsent(scheme, node.path())));
        unsupported.forEach((scheme, path) -> print("some ACLs, such as the one of " + path + ", use the unsupported " +
            "scheme " + scheme + ": change them as the superuser (zookeeper.superDigest)"));
        out().flush();
    }

    private void print(final String line)
    {
        out().println("synod zookeeper import: " + line);
    }

    private void printOmitted(final String what, final List<String> paths)
    {
        if (!paths.isEmpty())
        {
            print("left out: " + what + ": " + StatusFormat.number(paths.size()) + ", " +
                String.join(", ", paths.subList(0, Math.min(MAX_NAMES, paths.size()))) +
                (paths.size() > MAX_NAMES ? ", ..." : ""));
        }
    }
}

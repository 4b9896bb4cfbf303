// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import io.synod.bench.load.RunFailure;
import io.synod.bench.run.compare.CompareCommand;
import io.synod.bench.run.compare.LoadCommands;
import io.synod.bench.run.cost.CostCommand;
import io.synod.bench.run.kafka.KafkaCommand;
import io.synod.bench.run.kafka.KafkaTransactionsCommand;
import io.synod.bench.run.logs.CompactionCommand;
import io.synod.bench.run.logs.LogsCommand;
import io.synod.bench.run.mainlog.AnswersCommand;
import io.synod.bench.run.mainlog.CatchUpCommand;
import io.synod.bench.run.mainlog.EnduranceCommand;
import io.synod.bench.run.mainlog.FilterCommand;
import io.synod.bench.run.mainlog.ListenerCommand;
import io.synod.bench.run.mainlog.PausesCommand;
import io.synod.bench.run.mainlog.SubscribersCommand;
import io.synod.bench.run.network.NetworkCommand;
import io.synod.bench.run.store.KeysCommand;
import io.synod.bench.run.store.ManyNodesCommand;
import io.synod.bench.run.store.TransactionsCommand;
import io.synod.bench.run.store.WatchesCommand;
import io.synod.bench.run.store.ZooKeeperCommand;
import io.synod.bench.services.LargeStateCommand;
import io.synod.bench.services.ServicesCommand;
import io.synod.journal.SystemErrors;
import io.synod.protocol.ConfigException;

/** The {@code synod bench} command. */
@Command(
    name = "synod bench", mixinStandardHelpOptions = true,
    subcommands = {
        LoadCommands.Latency.class, LoadCommands.Throughput.class, LoadCommands.OpenLoop.class,
        LoadCommands.LeaderKills.class, LoadCommands.Follower.class, PausesCommand.class, SubscribersCommand.class,
        CatchUpCommand.class, EnduranceCommand.class, AnswersCommand.class, WatchesCommand.class, KeysCommand.class,
        NetworkCommand.class, ZooKeeperCommand.class, ManyNodesCommand.class, CompareCommand.class,
        ListenerCommand.class, FilterCommand.class, LogsCommand.class,
        LoadCommands.Topic.class, TransactionsCommand.class,
        KafkaCommand.class, KafkaTransactionsCommand.class, CompactionCommand.class, ServicesCommand.class,
        LargeStateCommand.class, CostCommand.class, TablesCommand.class, JmhCommand.class },
    description = "Benchmarks whole clusters, with a separate process for each member and client. Runs alternate " +
        "with other systems for comparison.")
public final class BenchCommand implements Runnable
{
    private static final int USAGE = 2;
    private static final int FAULT = 1;

    @Spec
    private CommandSpec spec;

    /** Exits with the exit code of the subcommand. */
    public static void main(final String[] args)
    {
        System.exit(commandLine().execute(args));
    }

    public static CommandLine commandLine()
    {
        final CommandLine commandLine = new CommandLine(new BenchCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExpandAtFiles(false)
            .setExecutionExceptionHandler(BenchCommand::onProblem);
        commandLine.getSubcommands().get("model").setUnmatchedArgumentsAllowed(true);
        return commandLine;
    }

    private static int onProblem(
        final Exception problem, final CommandLine commandLine, final CommandLine.ParseResult parsed)
    {
        commandLine.getErr().println(commandLine.getCommandSpec().qualifiedName() + ": " + problem.getMessage());
        final boolean isMistake = problem instanceof ConfigException || problem instanceof IllegalArgumentException;
        if (!isMistake && !(problem instanceof RunFailure) && !SystemErrors.isProgramUnusable(problem))
        {
            problem.printStackTrace(commandLine.getErr());
        }
        return isMistake ? USAGE : FAULT;
    }

    /** Keeps the name of a removed command, so that scripts which call it get a clear error. */
    @Command(hidden = true)
    @SuppressWarnings("DoNotCallSuggester")
    void model()
    {
        throw new ConfigException(
            "this command was removed, because its estimates were valid for only one machine. Measure yours with " +
            "./synod bench compare");
    }

    @Override
    public void run()
    {
        throw new CommandLine.ParameterException(spec.commandLine(), "name a benchmark; see --help");
    }
}

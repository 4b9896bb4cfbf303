// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import io.synod.node.Options;
import io.synod.protocol.ConfigException;
import io.synod.tools.backup.BackupCommand;
import io.synod.tools.cli.CommandGroup;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cli.ToolCommand;
import io.synod.tools.cli.UniqueNames;
import io.synod.tools.cluster.Hangup;
import io.synod.tools.cluster.KeysCommand;
import io.synod.tools.cluster.NodeCommand;
import io.synod.tools.data.AppendCommand;
import io.synod.tools.data.CallCommand;
import io.synod.tools.data.SubscriptionsCommand;
import io.synod.tools.data.TailCommand;
import io.synod.tools.logs.LogCommand;
import io.synod.tools.logs.PartitionCommand;
import io.synod.tools.members.ActivateCommand;
import io.synod.tools.members.MemberCommand;
import io.synod.tools.members.SkipCommand;
import io.synod.tools.restore.RecoverCommand;
import io.synod.tools.restore.RestoreCommand;
import io.synod.tools.snapshots.SnapshotCommand;
import io.synod.tools.status.DoctorCommand;
import io.synod.tools.status.StatusCommand;
import io.synod.tools.status.TopCommand;
import io.synod.tools.topics.ConsumerGroupCommand;
import io.synod.tools.topics.TopicCommand;
import io.synod.tools.xa.XaCommand;

/** The {@code synod} command. Each tool is a subcommand with its own class. */
@Command(
    name = "synod",
    description = "Synod is a totally ordered log that is replicated across machines.",
    footer = {
        "",
        "Start with 'synod demo'. 'synod COMMAND --help' explains a command."
    })
public final class SynodCommand extends CommandGroup
{
    private static final String LOG_FORMAT = "java.util.logging.SimpleFormatter.format";
    private static final List<String> NAMES = List.of(
        "demo", "node", "append", "call", "tail", "log", "topic", "group", "partition", "status", "doctor", "top",
        "subscriptions", "backup", "restore", "recover", "journal", "snapshot", "member", "activate", "skip", "keys",
        "xa", "simulate", "etcd", "zookeeper", "bench", "warm-up", "help");

    /** Runs a subcommand, and exits with its code. */
    public static void main(final String[] args)
    {
        if (args.length > 0 && "node".equals(args[0]))
        {
            Hangup.defer();
        }
        else if (System.getProperty(LOG_FORMAT) == null)
        {
            // Log each of the library's warnings on one line, like the command's own messages.
            System.setProperty(LOG_FORMAT, "synod: %5$s%6$s%n");
        }
        System.exit(StandardOutput.execute(() -> commandLine(args), args));
    }

    /**
     * Creates the command line for these arguments. If they begin with a subcommand, only that subcommand is added,
     * because loading the classes of all subcommands takes longer than running most subcommands.
     */
    static CommandLine commandLine(final String... args)
    {
        final CommandLine commandLine = new CommandLine(new SynodCommand());
        final boolean isNamed = args.length > 0 && NAMES.contains(args[0]) && !"help".equals(args[0]);
        for (final String name : isNamed ? List.of(args[0]) : NAMES)
        {
            commandLine.addSubcommand(name, subcommand(name));
        }
        if (!isNamed)
        {
            commandLine.getSubcommands().get("help").getCommandSpec().usageMessage()
                .header("Shows help for a command, for example: synod help append.");
        }
        return withCommonSyntax(commandLine);
    }

    /** Sets how arguments are read and how mistakes are reported. Call it after adding the subcommands. */
    static CommandLine withCommonSyntax(final CommandLine commandLine)
    {
        final Mistakes mistakes = new Mistakes();
        return commandLine
            .setExpandAtFiles(false)
            .setExecutionStrategy(new UniqueNames())
            .registerConverter(Path.class, new PathOption())
            .registerConverter(long.class, new NumberOption())
            .registerConverter(Long.class, new NumberOption())
            .registerConverter(int.class, new SmallNumberOption())
            .setParameterExceptionHandler(mistakes)
            .setExecutionExceptionHandler(mistakes);
    }

    /**
     * Reads paths on the command line. This is not a lambda, because picocli's interface has a very old class file
     * version. JDK 17 crashes when it writes a lambda for such an interface to a class data sharing archive.
     */
    private static final class PathOption implements ITypeConverter<Path>
    {
        @Override
        public Path convert(final String text)
        {
            try
            {
                return Options.path("path", text);
            }
            catch (final ConfigException ex)
            {
                throw new TypeConversionException(ex.getMessage());
            }
        }
    }

    /** Reads whole numbers on the command line. */
    private static final class NumberOption implements ITypeConverter<Long>
    {
        @Override
        public Long convert(final String text)
        {
            if (!text.matches("-?[0-9]{1,18}"))
            {
                throw new TypeConversionException("'" + text + "' must be a whole number, without a unit");
            }
            return Long.parseLong(text);
        }
    }

    /** Reads whole numbers that fit into an int. */
    private static final class SmallNumberOption implements ITypeConverter<Integer>
    {
        @Override
        public Integer convert(final String text)
        {
            final long number = new NumberOption().convert(text);
            if (number != (int)number)
            {
                throw new TypeConversionException("'" + text + "' must be at most " + Integer.MAX_VALUE);
            }
            return (int)number;
        }
    }

    /** Finds a command that needs the simulator, and so is in a jar that no server has. */
    private static Object testingCommand(final String name, final String description)
    {
        return ServiceLoader.load(ToolCommand.class).stream()
            .filter(provider -> name.equals(provider.type().getAnnotation(Command.class).name()))
            .<Object>map(ServiceLoader.Provider::get).findFirst()
            .orElseGet(() -> ExternalCommand.of(description, "this command is not in synod.jar: run synod " + name +
                "%1$s with the synod script, or java -jar synod-testing.jar " + name + "%1$s"));
    }

    private static Object subcommand(final String name)
    {
        return switch (name)
        {
            case "demo" -> testingCommand(
                name, "Runs a cluster on this machine and shows what happens when its leader is killed.");
            case "node" -> new NodeCommand();
            case "append" -> new AppendCommand();
            case "call" -> new CallCommand();
            case "tail" -> new TailCommand();
            case "log" -> new LogCommand();
            case "topic" -> new TopicCommand();
            case "group" -> new ConsumerGroupCommand();
            case "partition" -> new PartitionCommand();
            case "status" -> new StatusCommand();
            case "doctor" -> new DoctorCommand();
            case "top" -> new TopCommand();
            case "subscriptions" -> new SubscriptionsCommand();
            case "backup" -> new BackupCommand();
            case "restore" -> new RestoreCommand();
            case "recover" -> new RecoverCommand();
            case "journal" -> new JournalCommand();
            case "snapshot" -> new SnapshotCommand();
            case "keys" -> new KeysCommand();
            case "member" -> new MemberCommand();
            case "activate" -> new ActivateCommand();
            case "skip" -> new SkipCommand();
            case "xa" -> new XaCommand();
            case "simulate" -> testingCommand(
                name, "Tests Synod itself: simulates clusters in virtual time and injects faults.");
            case "etcd" -> ExternalCommand.of(
                "Serves etcd clients, from a member or as a client of the members.",
                "the etcd gateway is not on the class path: run synod etcd%1$s with the synod script, or " +
                    "java -jar synod-etcd.jar%1$s");
            case "zookeeper" -> ExternalCommand.of(
                "Serves ZooKeeper clients, from a member or as a client of the members.",
                "the ZooKeeper gateway is not on the class path: run synod zookeeper%1$s with the synod script, or " +
                    "java -jar synod-zookeeper.jar%1$s");
            case "bench" -> ExternalCommand.of(
                "Runs benchmarks. Needs the source tree.",
                "the benchmarks are not in synod.jar, they need the source tree: run ./synod bench%s there");
            case "warm-up" -> new WarmUpCommand();
            default -> new CommandLine.HelpCommand();
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.testkit.JavaProcess;
import io.synod.tools.ManualPage.Command;
import io.synod.tools.ManualRule.Kind;

/**
 * Runs the commands of one page in one shell. Its namespaces have only a loopback interface, so the printed addresses
 * and ports are free, and no command reaches another server.
 */
final class PageScript
{
    private static final List<String> IN_NAMESPACES = List.of(
        "unshare", "--map-root-user", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");
    private static final Pattern ABSOLUTE_PATH = Pattern.compile("(?<=^|[\\s=<>'\"])/(?!dev/)(?=\\w)");
    private static final long TIMEOUT_MINUTES = 5;
    private static final int SHOWN_LINES = 25;

    private final ManualPage page;
    private final List<ManualRule> rules;
    private final List<Command> commands = new ArrayList<>();

    PageScript(final ManualPage page, final List<ManualRule> rules)
    {
        this.page = page;
        this.rules = rules;
        page.shellBlocks().stream()
            .filter(block -> block.stream().noneMatch(command -> has(Kind.EXCUSE_BLOCK, command)))
            .flatMap(List::stream).filter(command -> !has(Kind.EXCUSE, command)).forEach(commands::add);
    }

    static boolean canRun()
    {
        return JavaProcess.isDone(Stream.concat(IN_NAMESPACES.stream(),
            Stream.of("sh", "-c", "ip link set lo up && etcdctl --help && kcat -V")).toArray(String[]::new));
    }

    /** The commands that are not excused. */
    List<Command> commands()
    {
        return commands;
    }

    /** Returns the end of the output if a command fails. The directory stays in {@code target/pages} in that case. */
    Optional<String> run() throws IOException, InterruptedException
    {
        final Path directory = Path.of("target/pages", page.name().replace('/', '-')).toAbsolutePath();
        delete(Files.createDirectories(directory));
        Files.createDirectories(directory);
        Files.writeString(
            directory.resolve("page.sh"), Files.readString(Path.of("src/test/resources/page.sh")) + body());
        final Path output = directory.resolve("output.log");
        final ProcessBuilder builder =
            new ProcessBuilder(Stream.concat(IN_NAMESPACES.stream(), Stream.of("bash", "page.sh")).toList())
                .directory(directory.toFile()).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("SYNOD_JAVA", JavaProcess.java());
        builder.environment().putAll(ClassArchive.environment());
        final Process shell = builder.start();
        try
        {
            final boolean hasExited = shell.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            if (hasExited && shell.exitValue() == 0)
            {
                delete(directory);
                return Optional.empty();
            }
            final List<String> lines = Files.readAllLines(output);
            return Optional.of(String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())) +
                "\nThe last command " + (hasExited ? "failed" : "did not end") + "; see " + directory +
                ". Correct the page, or add a rule to testing/manual/rules.txt as CONTRIBUTING.md describes.");
        }
        finally
        {
            shell.destroyForcibly();
        }
    }

    private static void delete(final Path directory) throws IOException
    {
        try (Stream<Path> files = Files.walk(directory))
        {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList())
            {
                Files.delete(file);
            }
        }
    }

    private String body()
    {
        final StringBuilder script = new StringBuilder();
        for (final Command command : commands)
        {
            final String before = String.join("", argumentsOf(Kind.BEFORE, command).map(PageScript::checked).toList());
            final String text = before + command.text();
            script.append("echo ").append(quoted("+ " + command.place() + ": " + command.text())).append('\n');
            if (text.contains("$M") && !Pattern.compile("(?m)^(M=|start_cluster )").matcher(script + text).find())
            {
                script.append("start_cluster 0=127.0.0.1:20110\n");
            }
            script.append(before).append(lineOf(command));
        }
        return script + "finish\n";
    }

    private String lineOf(final Command command)
    {
        // Each of these rules is a function of page.sh.
        return Stream.of(Kind.SERVES, Kind.INTERRUPT, Kind.EXITS, Kind.RETRY)
            .flatMap(kind -> argumentsOf(kind, command).map(argument -> kind.name().toLowerCase(Locale.ROOT) + " " +
                quoted(relocated(command.text())) + " " + quoted(argument) + "\n"))
            .findFirst().orElse(checked(command.text()));
    }

    private static String checked(final String command)
    {
        return relocated(command) + "\nexpect_code $? 0\n";
    }

    /** Moves paths such as /var/lib/synod into the page's directory. */
    private static String relocated(final String command)
    {
        return ABSOLUTE_PATH.matcher(command).replaceAll("./");
    }

    private static String quoted(final String text)
    {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private boolean has(final Kind kind, final Command command)
    {
        return argumentsOf(kind, command).findAny().isPresent();
    }

    private Stream<String> argumentsOf(final Kind kind, final Command command)
    {
        return rules.stream().filter(rule -> rule.kind() == kind && rule.appliesTo(command)).map(ManualRule::argument);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.testkit.JavaProcess;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A {@link Teller} in a process, with a working directory. */
final class TellerProcess extends JavaProcess implements AutoCloseable
{
    private final Path directory;
    private int asked = 1;
    private int answered;
    private int linesRead;

    /** Starts the process, and does not wait for it. Its output is next to its directory. */
    TellerProcess(final Path directory, final String members, final Bank bank, final String... options)
        throws IOException
    {
        super(directory.getFileName().toString(), Files.createTempFile(directory.getParent(), "teller", ".log"));
        this.directory = Files.createDirectories(directory);
        start(small(List.of(options), Teller.class, members, bank.postgres.url(), bank.mariaDb.url())
            .directory(directory.toFile()));
    }

    /** Sends a command, and returns the lines that the teller has printed since the last one. */
    List<String> ask(final String command) throws Exception
    {
        process().getOutputStream().write((command + "\n").getBytes(UTF_8));
        process().getOutputStream().flush();
        asked++;
        final List<String> answer = new ArrayList<>();
        Await.until(() ->
        {
            final String all = output();
            final List<String> lines = all.substring(0, all.lastIndexOf('\n') + 1).lines().toList();
            for (final String line : lines.subList(linesRead, lines.size()))
            {
                if ("> done".equals(line))
                {
                    answered++;
                }
                else if (line.startsWith("> "))
                {
                    answer.add(line.substring(2));
                }
            }
            linesRead = lines.size();
            if (answered < asked && !isAlive())
            {
                throw new AssertionError(this);
            }
            return answered == asked;
        }, () -> this);
        return answer;
    }

    /** Returns when a transfer waits at each step. The accounts are numbered from the first. */
    void hold(final int first, final List<Step> steps) throws Exception
    {
        ask("hold " + first + " " + steps.stream().map(Step::name).collect(Collectors.joining(" ")));
    }

    /** Lets the transfers continue, and returns what the teller reports for each account. */
    Map<Integer, String> finish() throws Exception
    {
        final List<String> lines = new ArrayList<>(ask("go"));
        lines.addAll(ask("finish"));
        return lines.stream().map(line -> line.split(" "))
            .collect(Collectors.toMap(words -> Integer.valueOf(words[0]), words -> words[1]));
    }

    /** Kills the process and deletes its directory. */
    void destroy() throws IOException
    {
        close();
        try (Stream<Path> files = Files.walk(directory))
        {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList())
            {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close()
    {
        kill();
        awaitEnd(60);
    }
}

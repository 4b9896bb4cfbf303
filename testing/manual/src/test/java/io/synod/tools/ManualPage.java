// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the manual.
 *
 * @param name its path from the root of the repository.
 */
record ManualPage(String name, String text)
{
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)[^\n]*\n(.*?)^ *```");
    private static final Pattern SHELL = Pattern.compile("|sh|bash|shell|console");
    private static final Pattern MENTION = Pattern.compile("`((?:\\./)?synod\\s[^`]*)`");
    private static final Pattern OPENING = Pattern.compile("^(for|while|until|if) ");
    private static final Pattern CLOSING = Pattern.compile("(^|; *)(done|fi)\\b");

    /** A command of a shell block. A loop, or a line with its continuations, is one command. */
    record Command(String place, String text)
    {
    }

    /** The README, and the pages for users. */
    static List<ManualPage> all() throws IOException
    {
        final List<ManualPage> pages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs")))
        {
            for (final Path file : Stream.concat(Stream.of(ROOT.resolve("README.md")), files).sorted().toList())
            {
                if (file.toString().endsWith(".md") && !file.startsWith(ROOT.resolve("docs/internals")))
                {
                    pages.add(new ManualPage(ROOT.relativize(file).toString(), Files.readString(file)));
                }
            }
        }
        return pages;
    }

    /** The commands of each block that has no language, or a shell's. */
    List<List<Command>> shellBlocks()
    {
        return BLOCK.matcher(text).results().filter(block -> SHELL.matcher(block.group(1)).matches())
            .map(block -> commandsOf(block.group(2).lines().map(String::strip).toList(), lineAt(block.start(2))))
            .toList();
    }

    /** The commands that the text mentions outside of blocks. They may be incomplete. */
    List<Command> mentions()
    {
        final Matcher blocks = BLOCK.matcher(text);
        return MENTION.matcher(blocks.replaceAll(block -> block.group().replaceAll("[^\n]", " "))).results()
            .map(found -> new Command(name + ":" + lineAt(found.start()), found.group(1).replace('\n', ' '))).toList();
    }

    int lineAt(final int offset)
    {
        return 1 + (int)text.substring(0, offset).chars().filter(letter -> letter == '\n').count();
    }

    /** In a block with prompts, the other lines are output. */
    private List<Command> commandsOf(final List<String> lines, final int firstLine)
    {
        final boolean hasPrompts = lines.stream().anyMatch(line -> line.startsWith("$ "));
        final List<Command> commands = new ArrayList<>();
        int next = 0;
        while (next < lines.size())
        {
            final int first = next++;
            final String line = lines.get(first);
            if (line.isEmpty() || line.startsWith("#") || (hasPrompts && !line.startsWith("$ ")))
            {
                continue;
            }
            final List<String> parts = new ArrayList<>(List.of(line.substring(hasPrompts ? 2 : 0)));
            while (next < lines.size() && isIncomplete(parts))
            {
                parts.add(lines.get(next++));
            }
            commands.add(new Command(name + ":" + (firstLine + first), String.join("\n", parts)));
        }
        return commands;
    }

    private static boolean isIncomplete(final List<String> parts)
    {
        return parts.get(parts.size() - 1).matches(".*(\\\\|\\||&&)") ||
            parts.stream().filter(OPENING.asPredicate()).count() > parts.stream().filter(CLOSING.asPredicate()).count();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A deliberate bug: edits of production source text that break one rule. Most mutants have one edit; a rule that the
 * code enforces in two places needs an edit for each.
 *
 * @param name a sentence that describes the bug.
 * @param rule the broken rule: a section of {@code docs/internals/protocol.md} with the rule's name, or an invariant.
 *     "history" with a number refers to a similar bug of another system in
 *     {@code docs/internals/bugs-of-other-systems.md}.
 */
record Mutant(String name, String rule, List<Edit> edits)
{
    /** The repository's root. */
    static final Path ROOT = findRoot();

    private static final List<String> MODULES = List.of("api", "paxos-core", "node", "libraries/state-machines",
        "libraries/partitions", "gateways/zookeeper", "gateways/kafka", "transport-aeron", "tools", "log-store",
        "libraries/services", "client");

    /** A replacement of text in a file, whose path is relative to {@code io/synod} in its module. */
    record Edit(String source, String original, String replacement)
    {
    }

    static Mutant of(
        final String name, final String rule, final String source, final String original, final String replacement)
    {
        return new Mutant(name, rule, List.of(new Edit(source, original, replacement)));
    }

    /** Returns this mutant with one more edit, in the same file as the previous edit. */
    Mutant and(final String original, final String replacement)
    {
        return and(edits.get(edits.size() - 1).source(), original, replacement);
    }

    /** Returns this mutant with one more edit, in the given file. */
    Mutant and(final String source, final String original, final String replacement)
    {
        final Edit edit = new Edit(source, original, replacement);
        return new Mutant(name, rule, Stream.concat(edits.stream(), Stream.of(edit)).toList());
    }

    /** Returns the patched text of each edited file, by path. */
    Map<String, String> texts()
    {
        final Map<String, String> texts = new TreeMap<>();
        for (final Edit edit : edits)
        {
            texts.compute(edit.source(), (source, text) -> applied(edit, text == null ? read(source) : text));
        }
        return texts;
    }

    /** Returns the unpatched text of a file. */
    static String read(final String source)
    {
        try
        {
            return Files.readString(MODULES.stream()
                .map(module -> ROOT.resolve(module).resolve("src/main/java/io/synod").resolve(source))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(source)));
        }
        catch (final IOException ex)
        {
            throw new AssertionError(
                "A mutant changes " + source + ", which cannot be read: give it the file that keeps its rule now.", ex);
        }
    }

    private static Path findRoot()
    {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .filter(directory -> Files.isDirectory(directory.resolve("paxos-core")))
            .findFirst()
            .orElseThrow(() -> new AssertionError("Mutants need the sources: run the test inside the repository."));
    }

    private String applied(final Edit edit, final String text)
    {
        final int at = text.indexOf(edit.original());
        if (at < 0 || text.indexOf(edit.original(), at + 1) >= 0)
        {
            throw new AssertionError("The line that the mutant \"" + name + "\" changes has moved: it is " +
                (at < 0 ? "no longer" : "more than once") + " in " + edit.source() + ":\n" + edit.original() +
                "\nIts rule (" + rule + ") still has to be tested: find where the code keeps it now, and give the " +
                "mutant that text. Only if the rule itself is gone, remove the mutant.");
        }
        return text.substring(0, at) + edit.replacement() + text.substring(at + edit.original().length());
    }
}

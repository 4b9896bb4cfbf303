// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A deliberate mistake: edits of the core's source text that break one rule of the protocol. Most are one edit; a rule
 * that the code guards twice needs one for each guard.
 *
 * @param name  a sentence that says what is broken.
 * @param rule  what it breaks: a section of {@code docs/internals/protocol.md} and its name there, or an invariant of
 *              its section 9; "history" with a number is a bug of other systems that was like it, in
 *              {@code docs/internals/known-bugs.md}.
 * @param seed  the first seed to try.
 */
record Mutant(String name, String rule, List<Edit> edits, long seed)
{
    /** A replacement of text in a file, whose path is relative to the core's {@code io/synod}. */
    record Edit(String source, String original, String replacement)
    {
    }

    static Mutant of(
        final String name, final String rule, final String source, final String original, final String replacement)
    {
        return new Mutant(name, rule, List.of(new Edit(source, original, replacement)), 1);
    }

    /** The same mistake with a seed that shows it, because chance would need thousands. */
    Mutant shownBy(final long rareSeed)
    {
        return new Mutant(name, rule, edits, rareSeed);
    }

    /** The same mistake with one more edit, of the file that the last one was of. */
    Mutant and(final String original, final String replacement)
    {
        return and(edits.get(edits.size() - 1).source(), original, replacement);
    }

    /** The same mistake with one more edit, of any file. */
    Mutant and(final String source, final String original, final String replacement)
    {
        final Edit edit = new Edit(source, original, replacement);
        return new Mutant(name, rule, Stream.concat(edits.stream(), Stream.of(edit)).toList(), seed);
    }

    /** The text of each file that has the mistake, with all edits made. The reader gives a file's original text. */
    Map<String, String> texts(final UnaryOperator<String> reader)
    {
        final Map<String, String> texts = new TreeMap<>();
        for (final Edit edit : edits)
        {
            texts.compute(edit.source(), (source, text) -> applied(edit, text == null ? reader.apply(source) : text));
        }
        return texts;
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.options;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;

import io.synod.protocol.ConfigException;

/**
 * How the values of an option are read and written.
 *
 * @param form      what a value looks like, for the manual.
 * @param parser    takes the name of the option, for error messages, and the text.
 * @param formatter writes a value so that the parser reads it back; empty for a value that means "not set".
 */
public record OptionType<T>(String form, BiFunction<String, String, T> parser, Function<T, String> formatter)
{
    public static final OptionType<String> TEXT = text("text");
    public static final OptionType<Boolean> BOOLEAN = choice(List.of(true, false));
    public static final OptionType<Integer> COUNT = new OptionType<>("number", OptionText::integer, String::valueOf);
    public static final OptionType<Integer> SIZE =
        new OptionType<>("size", OptionText::integer, bytes -> OptionText.ofSize(bytes));
    /** {@link Long#MAX_VALUE} means "not set". */
    public static final OptionType<Long> LONG_SIZE = new OptionType<>("size", OptionText::size, OptionText::ofSize);
    /** Nanoseconds. {@link Long#MAX_VALUE} means "not set". */
    public static final OptionType<Long> DURATION =
        new OptionType<>("duration", OptionText::duration, OptionText::ofDuration);
    /** A path. An empty text is parsed as null. */
    public static final OptionType<Path> PATH =
        new OptionType<>("path", (name, text) -> text.isEmpty() ? null : OptionText.path(name, text), Path::toString);
    /** A path as a string, which may be empty. */
    public static final OptionType<String> PATH_TEXT =
        new OptionType<>("path", (name, text) -> OptionText.path(name, text).toString(), Function.identity());

    /** Returns a type for text that is not parsed here, but by the code that uses the option. */
    public static OptionType<String> text(final String form)
    {
        return new OptionType<>(form, OptionText::checked, Function.identity());
    }

    /** Returns a type for a comma-separated list of texts. */
    public static OptionType<List<String>> list(final String form)
    {
        return new OptionType<>(
            form,
            (name, text) -> Arrays.stream(OptionText.checked(name, text).split(","))
                .map(String::strip).filter(part -> !part.isEmpty()).toList(),
            parts -> String.join(",", parts));
    }

    public static <E extends Enum<E>> OptionType<E> choice(final Class<E> type)
    {
        return choice(List.of(type.getEnumConstants()));
    }

    private static <T> OptionType<T> choice(final List<T> choices)
    {
        final List<String> names = choices.stream().map(OptionType::lowerCase).toList();
        return new OptionType<>("`" + String.join("`, `", names) + "`", (name, text) ->
        {
            final int index = names.indexOf(lowerCase(text));
            if (index < 0)
            {
                throw new ConfigException(name + "=" + text + " must be one of " + String.join(", ", names));
            }
            return choices.get(index);
        }, OptionType::lowerCase);
    }

    private static String lowerCase(final Object value)
    {
        return value.toString().toLowerCase(Locale.ROOT);
    }
}

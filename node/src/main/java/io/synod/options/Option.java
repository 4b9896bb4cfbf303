// SPDX-License-Identifier: Apache-2.0
package io.synod.options;

import java.util.function.Function;

import io.synod.protocol.ConfigException;

/**
 * The declaration of one option: its name, type, default and allowed values. It is built by {@link #of} and the chained
 * calls that follow, and never changes after that. Its descriptive texts are Markdown, and appear in {@code
 * docs/reference/options.md}.
 */
public final class Option<T>
{
    private final String name;
    private final OptionType<T> type;
    private final String description;
    private Function<OptionValues, T> defaultValue = values -> null;
    private String defaultText;
    private String example;
    private String min;
    private String max;
    private boolean isPowerOfTwo;
    private String constraint;
    private boolean isReloadable;
    private boolean isAdvanced;
    private boolean isSecret;

    private Option(final String name, final OptionType<T> type, final String description)
    {
        this.name = name;
        this.type = type;
        this.description = description;
    }

    /** Begins to declare an option. Unless it is given a default, its value is null while it is not set. */
    public static <T> Option<T> of(final String name, final OptionType<T> type, final String description)
    {
        return new Option<>(name, type, description);
    }

    public Option<T> byDefault(final T value)
    {
        defaultValue = values -> value;
        return this;
    }

    /** Declares a default computed from other options or the process. {@code text} describes it in the manual. */
    public Option<T> byDefault(final String text, final Function<OptionValues, T> value)
    {
        defaultText = text;
        defaultValue = value;
        return this;
    }

    /** Declares that the option must be set. The example is for the error message. */
    public Option<T> required(final String newExample)
    {
        example = newExample;
        defaultText = "required";
        return this;
    }

    /** Declares the smallest value of a number, written as in an options file. */
    public Option<T> atLeast(final String newMin)
    {
        min = newMin;
        return this;
    }

    /** Declares the inclusive range of a number, written as in an options file. */
    public Option<T> range(final String newMin, final String newMax)
    {
        max = newMax;
        return atLeast(newMin);
    }

    /** Declares a range in which only powers of two are allowed. */
    public Option<T> powerOfTwo(final String newMin, final String newMax)
    {
        isPowerOfTwo = true;
        return range(newMin, newMax);
    }

    /** Adds a rule to the manual, typically about other options. The code that uses the value checks the rule. */
    public Option<T> constraint(final String text)
    {
        constraint = text;
        return this;
    }

    /** Declares that the option can be changed without restarting the member. */
    public Option<T> reloadable()
    {
        isReloadable = true;
        return this;
    }

    /** Marks the option in the manual as one for tuning, whose default suits most deployments. */
    public Option<T> advanced()
    {
        isAdvanced = true;
        return this;
    }

    /** Declares that the value must not appear in a log. */
    public Option<T> secret()
    {
        isSecret = true;
        return this;
    }

    public String name()
    {
        return name;
    }

    public String description()
    {
        return description;
    }

    public boolean isReloadable()
    {
        return isReloadable;
    }

    public boolean isAdvanced()
    {
        return isAdvanced;
    }

    /** The default, as the manual shows it. */
    public String defaultText()
    {
        if (defaultText != null)
        {
            return defaultText;
        }
        final String text = format(defaultValue.apply(OptionValues.DEFAULTS));
        return text.isEmpty() ? "none" : "`" + text + "`";
    }

    /** The allowed values, as the manual shows them. */
    public String rangeText()
    {
        final String range = min == null ? type.form() :
            (max == null ? "at least `" + min + "`" : "`" + min + "` to `" + max + "`") +
                (isPowerOfTwo ? ", a power of two" : "");
        return constraint == null ? range : range + "; " + constraint;
    }

    /** A value as it is written in an options file; empty if it means "not set". */
    public String format(final T value)
    {
        return value == null ? "" : type.formatter().apply(value);
    }

    String show(final T value)
    {
        final String text = format(value);
        return text.isEmpty() ? "(not set)" : isSecret ? "(hidden)" : text;
    }

    T defaultAmong(final OptionValues values)
    {
        if (example != null)
        {
            throw missing();
        }
        return defaultValue.apply(values);
    }

    private ConfigException missing()
    {
        return new ConfigException(name + " is missing: give it, as in " + name + "=" + example);
    }

    T parse(final String label, final String given)
    {
        final String text = isSecret ? trimSecret(label, given) : OptionText.trim(label, given);
        if (text.isEmpty() && example != null)
        {
            throw missing();
        }
        return type.parser().apply(label, text);
    }

    private static String trimSecret(final String label, final String given)
    {
        try
        {
            return OptionText.trim(label, given);
        }
        catch (final ConfigException quotesTheValue)
        {
            throw new ConfigException(label + " is in quotes, which would be part of the value: remove them");
        }
    }

    void checkRange(final String label, final T value)
    {
        if (min == null)
        {
            return;
        }
        final long number = ((Number)value).longValue();
        if (number < bound(min) || (max != null && number > bound(max)) || (isPowerOfTwo && Long.bitCount(number) != 1))
        {
            throw new ConfigException(
                label + "=" + format(value) + " must be " + (isPowerOfTwo ? "a power of two " : "") +
                (max == null ? ">= " + min : "in [" + min + ", " + max + "]"));
        }
    }

    private long bound(final String text)
    {
        return ((Number)type.parser().apply(name, text)).longValue();
    }

    @Override
    public String toString()
    {
        return name;
    }
}

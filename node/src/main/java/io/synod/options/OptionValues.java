// SPDX-License-Identifier: Apache-2.0
package io.synod.options;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

import io.synod.protocol.ConfigException;

/** Values of options. An option that is not set has its default. Immutable. */
public final class OptionValues
{
    public static final OptionValues DEFAULTS = new OptionValues(Map.of());

    /** A value that the user has set. The label is the name that was used: the option's name, or a flag. */
    private record Setting(String label, Object value)
    {
    }

    /** An option whose value differs between two {@link OptionValues}. Both values are formatted for logging. */
    public record Change(Option<?> option, String before, String after)
    {
        /** Returns the message that a member logs for this change when it reloads its options. */
        public String message()
        {
            return option.name() + "=" + after +
                (option.isReloadable() ? " is now in effect, instead of " : " needs a restart; until then it is ") +
                before;
        }
    }

    private final Map<Option<?>, Setting> settings;

    private OptionValues(final Map<Option<?>, Setting> settings)
    {
        this.settings = settings;
    }

    /** Parses an options file. Throws {@link ConfigException} for an invalid value or an unknown name. */
    public static OptionValues parse(final Properties properties, final Collection<Option<?>> known)
    {
        OptionValues values = DEFAULTS;
        for (final String name : new TreeSet<>(properties.stringPropertyNames()))
        {
            final String text = properties.getProperty(name);
            values = values.withText(find(name, known), name, text);
        }
        return values;
    }

    /** Looks up an option. Throws {@link ConfigException} if there is none with that name. */
    public static Option<?> find(final String name, final Collection<Option<?>> known)
    {
        return known.stream().filter(option -> option.name().equals(name)).findFirst()
            .orElseThrow(() -> unknown(name, known.stream().map(Option::name).toList()));
    }

    /** The error for a name that is not among the known ones. It omits the value, which may be a secret. */
    public static ConfigException unknown(final String name, final Collection<String> known)
    {
        final Set<String> names = new TreeSet<>(known);
        final String nearest = Spelling.nearest(name, names);
        return new ConfigException("unknown option " + name +
            (nearest == null ? "." : ": did you mean " + nearest + "?") + " The options are " +
            String.join(", ", names));
    }

    /** The value of an option, or its default. Throws {@link ConfigException} if a required option is not set. */
    @SuppressWarnings("unchecked") // Only with() stores a value, and it takes one of the option's type.
    public <T> T get(final Option<T> option)
    {
        final Setting setting = settings.get(option);
        return setting == null ? option.defaultAmong(this) : (T)setting.value();
    }

    public boolean isSet(final Option<?> option)
    {
        return settings.containsKey(option);
    }

    /** The name under which the user set an option, for error messages. */
    public String labelOf(final Option<?> option)
    {
        return isSet(option) ? settings.get(option).label() : option.name();
    }

    public <T> String textOf(final Option<T> option)
    {
        return option.format(get(option));
    }

    /** Returns a copy with one more value. Throws {@link ConfigException} if it is outside the option's range. */
    public <T> OptionValues with(final Option<T> option, final T value)
    {
        return with(option, option.name(), value);
    }

    /** As {@link #with(Option, Object)}, for a value that was given under another name, such as a flag. */
    public <T> OptionValues with(final Option<T> option, final String label, final T value)
    {
        option.checkRange(label, value);
        final Map<Option<?>, Setting> changed = new HashMap<>(settings);
        changed.put(option, new Setting(label, value));
        return new OptionValues(changed);
    }

    /** As {@link #with(Option, String, Object)}, for a value that is still to be parsed. */
    public <T> OptionValues withText(final Option<T> option, final String label, final String text)
    {
        return with(option, label, option.parse(label, text));
    }

    /** Returns a copy in which the reloadable options have their values from {@code newer}. */
    public OptionValues reloadedFrom(final OptionValues newer)
    {
        final Map<Option<?>, Setting> changed = new HashMap<>(settings);
        changed.keySet().removeIf(Option::isReloadable);
        newer.settings.keySet().stream().filter(Option::isReloadable)
            .forEach(option -> changed.put(option, newer.settings.get(option)));
        return new OptionValues(changed);
    }

    /** The options that have a different value in {@code newer}, sorted by name. */
    public List<Change> changesTo(final OptionValues newer, final Collection<Option<?>> options)
    {
        return options.stream().filter(option -> !textOf(option).equals(newer.textOf(option)))
            .sorted(Comparator.comparing(Option::name))
            .map(option -> new Change(option, show(option), newer.show(option))).toList();
    }

    private <T> String show(final Option<T> option)
    {
        return option.show(get(option));
    }
}

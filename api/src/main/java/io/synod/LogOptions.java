// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.synod.support.Names;

/**
 * The options of a named log. Instances are immutable: each {@code with} method returns a copy, or throws
 * {@link IllegalArgumentException} for an invalid value. The members' {@code retention.*} options do not apply to named
 * logs.
 */
public final class LogOptions
{
    /** The number of replicas unless another is chosen: 3. */
    public static final int DEFAULT_REPLICAS = 3;

    /** The maximum number of replicas: 9. */
    public static final int MAX_REPLICAS = 9;

    /** The maximum length of the {@linkplain #toString text form}, which includes the properties: 2,048 characters. */
    public static final int MAX_TEXT_LENGTH = 2048;

    private static final String REPLICAS = "replicas";
    private static final String MACHINE = "machine";
    private static final String BYTES = "retention.bytes";
    private static final String MAX_BYTES = "retention.maxBytes";
    private static final String LEADER = "leader";
    private static final int MAX_MEMBER_ID = 63;
    private static final long LEAST_MAX_BYTES = 16L << 20;
    private static final String AGE = "retention.ageNs";
    private static final String INTERVAL = "retention.snapshotInterval";
    private static final String PROPERTY = "property.";
    private static final LogOptions DEFAULTS =
        new LogOptions(new TreeMap<>(Map.of(REPLICAS, Integer.toString(DEFAULT_REPLICAS))));

    private final SortedMap<String, String> values;
    private final String text;

    private LogOptions(final SortedMap<String, String> values)
    {
        final StringJoiner words = new StringJoiner(" ");
        values.forEach((key, value) -> words.add(key + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        if (words.length() > MAX_TEXT_LENGTH)
        {
            throw new IllegalArgumentException("the options of a log take " + words.length() +
                " characters, and the limit is " + MAX_TEXT_LENGTH + ": use fewer or shorter properties");
        }
        this.values = values;
        text = words.toString();
    }

    /** Returns options for a log with three replicas that retains everything and has no state machine. */
    public static LogOptions defaults()
    {
        return DEFAULTS;
    }

    /**
     * Reads the text form. Keys that this release does not know are ignored, because a later release may add some.
     *
     * @param text a result of {@link #toString}.
     * @throws IllegalArgumentException if the text is malformed.
     */
    public static LogOptions parse(final String text)
    {
        if (text.length() > MAX_TEXT_LENGTH)
        {
            throw new IllegalArgumentException("the options of a log exceed " + MAX_TEXT_LENGTH + " characters");
        }
        LogOptions options = DEFAULTS;
        for (final String word : text.split(" ", -1))
        {
            final int equals = word.indexOf('=');
            if (equals < 1)
            {
                throw new IllegalArgumentException("the options of a log must be key=value pairs, separated by spaces");
            }
            options = options.withParsed(
                word.substring(0, equals), URLDecoder.decode(word.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return options;
    }

    private LogOptions withParsed(final String key, final String value)
    {
        return switch (key)
        {
            case REPLICAS -> withReplicas(Integer.parseInt(value));
            case MACHINE -> withMachine(value);
            case BYTES -> withRetentionBytes(Long.parseLong(value));
            case MAX_BYTES -> withRetentionMaxBytes(Long.parseLong(value));
            case LEADER -> withLeader(Integer.parseInt(value));
            case AGE -> withRetentionAge(Duration.ofNanos(Long.parseLong(value)));
            case INTERVAL -> withSnapshotInterval(Long.parseLong(value));
            default -> key.startsWith(PROPERTY) ? withProperty(key.substring(PROPERTY.length()), value) : this;
        };
    }

    /**
     * Sets the number of replicas. In a cluster with fewer members, the log has one replica on each member, and gains
     * more as members are added.
     *
     * @param replicas from 1 to {@link #MAX_REPLICAS}.
     */
    public LogOptions withReplicas(final int replicas)
    {
        if (replicas < 1 || replicas > MAX_REPLICAS)
        {
            throw new IllegalArgumentException("replicas=" + replicas + " must be from 1 to " + MAX_REPLICAS);
        }
        return with(REPLICAS, Integer.toString(replicas));
    }

    /**
     * Runs a state machine on each replica.
     *
     * @param kind the name of a {@link MachineKind} that every member has, such as {@code store}.
     */
    public LogOptions withMachine(final String kind)
    {
        return with(MACHINE, word("the kind of a state machine", kind));
    }

    /**
     * Retains at least this many bytes of the newest commands, and deletes older ones.
     *
     * @param bytes 0 or more.
     */
    public LogOptions withRetentionBytes(final long bytes)
    {
        return with(BYTES, atLeast(BYTES, bytes, 0));
    }

    /**
     * Retains commands at least this long. If a size is set too, the limit that retains more applies.
     *
     * @param age 0 or more. An age beyond 292 years retains everything.
     */
    public LogOptions withRetentionAge(final Duration age)
    {
        if (age.isNegative())
        {
            throw new IllegalArgumentException("retention.age=" + age + " must not be negative");
        }
        return with(AGE, Long.toString(TimeUnit.NANOSECONDS.convert(age)));
    }

    /**
     * Deletes the oldest commands when the log exceeds this size, even if another option would retain them.
     *
     * @param bytes 16 MiB or more, because commands are deleted in whole files of several MiB.
     */
    public LogOptions withRetentionMaxBytes(final long bytes)
    {
        if (bytes < LEAST_MAX_BYTES)
        {
            throw new IllegalArgumentException(MAX_BYTES + "=" + bytes + " must be at least " + LEAST_MAX_BYTES +
                " (16 MiB), because a log is deleted in whole files: raise it, or set an age");
        }
        return with(MAX_BYTES, Long.toString(bytes));
    }

    /** Removes the size that {@link #withRetentionBytes} has set. */
    public LogOptions withoutRetentionBytes()
    {
        return without(BYTES);
    }

    /** Removes the age that {@link #withRetentionAge} has set. */
    public LogOptions withoutRetentionAge()
    {
        return without(AGE);
    }

    /** Removes the cap that {@link #withRetentionMaxBytes} has set. */
    public LogOptions withoutRetentionMaxBytes()
    {
        return without(MAX_BYTES);
    }

    /**
     * Makes a member the log's leader whenever that member is running, regardless of the members' leader priorities.
     * The member gets a replica if it has none. The option has no effect unless the member is a voter in the cluster.
     *
     * @param memberId from 0 to 63.
     */
    public LogOptions withLeader(final int memberId)
    {
        if (memberId < 0 || memberId > MAX_MEMBER_ID)
        {
            throw new IllegalArgumentException("leader=" + memberId + " must be from 0 to " + MAX_MEMBER_ID);
        }
        return with(LEADER, Integer.toString(memberId));
    }

    /** Lets the cluster choose the leader, by priority and load. */
    public LogOptions withoutLeader()
    {
        return without(LEADER);
    }

    /**
     * Sets how much the log grows between two snapshots.
     *
     * @param bytes 1 or more.
     */
    public LogOptions withSnapshotInterval(final long bytes)
    {
        return with(INTERVAL, atLeast(INTERVAL, bytes, 1));
    }

    /**
     * Attaches a short text to the log, for its clients and its state machine. Keys that start with {@code synod.} or
     * {@code topic.} are for Synod's own use; Synod does not interpret other keys.
     *
     * @param key   up to 64 ASCII letters, digits, {@code .}, {@code _} and {@code -}; the first is a letter or digit.
     * @param value any text that fits in {@link #MAX_TEXT_LENGTH}.
     */
    public LogOptions withProperty(final String key, final String value)
    {
        Objects.requireNonNull(value, "value must not be null");
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(value))
        {
            throw new IllegalArgumentException("the value of a property must be valid Unicode");
        }
        return with(PROPERTY + word("the key of a property", key), value);
    }

    /**
     * Removes a property, if it is set.
     *
     * @param key the key that was passed to {@link #withProperty}.
     */
    public LogOptions withoutProperty(final String key)
    {
        return without(PROPERTY + key);
    }

    /** Returns the number of replicas that the log should have. */
    public int replicas()
    {
        return Integer.parseInt(values.get(REPLICAS));
    }

    /** Returns the name of the log's {@link MachineKind}; empty if the log has no state machine. */
    public Optional<String> machine()
    {
        return Optional.ofNullable(values.get(MACHINE));
    }

    /** Returns how many bytes of the log are retained; empty if no size is set. */
    public OptionalLong retentionBytes()
    {
        return number(BYTES);
    }

    /** Returns the size above which the oldest commands are deleted; empty if none is set. */
    public OptionalLong retentionMaxBytes()
    {
        return number(MAX_BYTES);
    }

    /** Returns the member that should lead the log; empty if the cluster chooses. */
    public OptionalInt leader()
    {
        final String value = values.get(LEADER);
        return value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value));
    }

    /** Returns the time for which commands are retained; empty if none is set. */
    public Optional<Duration> retentionAge()
    {
        return Optional.ofNullable(values.get(AGE)).map(ns -> Duration.ofNanos(Long.parseLong(ns)));
    }

    /** Returns the growth of the log between two snapshots; empty for the default. */
    public OptionalLong snapshotInterval()
    {
        return number(INTERVAL);
    }

    /**
     * Returns the value of a property.
     *
     * @param key the key that was passed to {@link #withProperty}.
     * @return empty if the log has no such property.
     */
    public Optional<String> property(final String key)
    {
        return Optional.ofNullable(values.get(PROPERTY + key));
    }

    /** Returns all properties, unmodifiable and in the order of their keys. */
    public Map<String, String> properties()
    {
        final SortedMap<String, String> properties = new TreeMap<>();
        values.subMap(PROPERTY, PROPERTY + Character.MAX_VALUE)
            .forEach((key, value) -> properties.put(key.substring(PROPERTY.length()), value));
        return Collections.unmodifiableSortedMap(properties);
    }

    /**
     * Compares these options with the options of an existing log. Options that are not set here, or have their default
     * value, are not compared.
     *
     * @return a description of each difference, such as {@code replicas is 1, not 5}.
     */
    public List<String> unmetBy(final LogOptions actual)
    {
        return values.entrySet().stream()
            .filter(wanted -> !wanted.getValue().equals(actual.values.get(wanted.getKey())))
            .filter(wanted -> !wanted.getValue().equals(DEFAULTS.values.get(wanted.getKey())))
            .map(wanted -> wanted.getKey() + " is " + actual.values.getOrDefault(wanted.getKey(), "not set") +
            ", not " + wanted.getValue()).toList();
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof LogOptions options && text.equals(options.text);
    }

    @Override
    public int hashCode()
    {
        return text.hashCode();
    }

    /** Returns the text form: one line of ASCII that {@link #parse} reads, such as {@code machine=store replicas=3}. */
    @Override
    public String toString()
    {
        return text;
    }

    private LogOptions with(final String key, final String value)
    {
        final SortedMap<String, String> copy = new TreeMap<>(values);
        copy.put(key, value);
        return new LogOptions(copy);
    }

    private LogOptions without(final String key)
    {
        final SortedMap<String, String> copy = new TreeMap<>(values);
        copy.remove(key);
        return new LogOptions(copy);
    }

    private OptionalLong number(final String key)
    {
        final String value = values.get(key);
        return value == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
    }

    private static String atLeast(final String key, final long value, final long least)
    {
        if (value < least)
        {
            throw new IllegalArgumentException(key + "=" + value + " must be >= " + least);
        }
        return Long.toString(value);
    }

    private static String word(final String what, final String word)
    {
        if (!Names.isWord(Objects.requireNonNull(word, what + " must not be null")))
        {
            throw new IllegalArgumentException(
                what + " must be 1 to 64 ASCII letters, digits, '.', '_' or '-', and start with a letter or digit");
        }
        return word;
    }
}

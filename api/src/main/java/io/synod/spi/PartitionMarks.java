// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.support.BackgroundLog;

/**
 * The properties that describe one partition of a topic, unlike those that all its partitions share. Their keys contain
 * the partition's number, so they mean nothing in another partition to which the options were copied.
 *
 * @param log     the name of the partition's log.
 * @param options the log's options.
 */
public record PartitionMarks(String log, LogOptions options)
{
    private static final String CUT = "cut";
    private static final String DELETED = "deleted";
    private static final String LARGE = "large";
    private static final Pattern INDEX = Pattern.compile("[0-9]{1,4}");
    private static final Pattern SEQUENCE = Pattern.compile("[0-9]{1,18}");
    private static final Pattern LOG_AND_SEQUENCE = Pattern.compile("([0-9]{1,9}):([0-9]{1,18})");

    public static PartitionMarks of(final LogInfo log)
    {
        return new PartitionMarks(log.name(), log.options());
    }

    /** Removes the marks of all partitions. */
    public static LogOptions removeFrom(final LogOptions options)
    {
        LogOptions plain = options;
        for (final String key : options.properties().keySet())
        {
            plain = key.startsWith(ReservedProperties.MARKS) ? plain.withoutProperty(key) : plain;
        }
        return plain;
    }

    /** The last sequence that has survived a restore or a recovery, until {@link #replaceCut}. */
    public OptionalLong cut()
    {
        return sequence(CUT);
    }

    /**
     * Records that the sequences after this one may be used again. Returns the options unchanged unless the log is a
     * partition.
     */
    public LogOptions withCut(final long lastSequence)
    {
        if (!isPartition())
        {
            return options;
        }
        final LogOptions lowered = deletion().filter(mark -> mark.sequence > lastSequence)
            .map(mark -> withDeletedThrough(mark.logId, lastSequence)).orElse(options);
        try
        {
            return lowered.withProperty(key(CUT), Long.toString(Math.min(lastSequence, cut().orElse(lastSequence))));
        }
        catch (final IllegalArgumentException tooLong)
        {
            warnOfLength();
            return lowered;
        }
    }

    private void warnOfLength()
    {
        BackgroundLog.warn("consumers that use a gateway will not " +
            "notice that the log '" + log + "' has lost records, because its options are too long: reset their groups");
    }

    /** Removes the {@link #cut}, and stores a reader's own {@linkplain #property mark}, which must account for it. */
    public LogOptions replaceCut(final String name, final String value)
    {
        final LogOptions settled = options.withoutProperty(key(CUT));
        try
        {
            return settled.withProperty(key(name), value);
        }
        catch (final IllegalArgumentException tooLong)
        {
            warnOfLength();
            return settled;
        }
    }

    /**
     * The last sequence that an application has deleted; 0 for none. The mark names its log, because it would delete
     * the new records of any other log to which the options are copied.
     */
    public long deletedThrough(final int logId)
    {
        return deletion().filter(mark -> mark.logId == logId).map(Deletion::sequence).orElse(0L);
    }

    public LogOptions withDeletedThrough(final int logId, final long sequence)
    {
        return options.withProperty(key(DELETED), logId + ":" + sequence);
    }

    /** Whether the log may have records in fragments. Some stored logs have them without this mark. */
    public boolean hasLargeRecords()
    {
        return property(LARGE).isPresent();
    }

    public LogOptions withLargeRecords()
    {
        return withFlag(LARGE);
    }

    private LogOptions withFlag(final String name)
    {
        try
        {
            return isPartition() ? options.withProperty(key(name), "1") : options;
        }
        catch (final IllegalArgumentException tooLong)
        {
            BackgroundLog.warn("the log '" + log + "' cannot record which formats it has, because its options are " +
                "too long: remove some of its configs");
            return options;
        }
    }

    private record Deletion(int logId, long sequence)
    {
    }

    private Optional<Deletion> deletion()
    {
        return property(DELETED).map(LOG_AND_SEQUENCE::matcher).filter(Matcher::matches)
            .map(mark -> new Deletion(Integer.parseInt(mark.group(1)), Long.parseLong(mark.group(2))));
    }

    private boolean isPartition()
    {
        return options.property(ReservedProperties.PARTITIONS).isPresent() && INDEX.matcher(index()).matches();
    }

    private String index()
    {
        return log.substring(log.lastIndexOf('/') + 1);
    }

    private String key(final String name)
    {
        return ReservedProperties.MARKS + index() + "." + name;
    }

    /** Returns a mark of this partition; empty if it has none, or if the log is no partition. */
    public Optional<String> property(final String name)
    {
        return options.property(key(name)).filter(value -> isPartition());
    }

    private OptionalLong sequence(final String name)
    {
        return property(name).filter(SEQUENCE.asMatchPredicate()).map(text -> OptionalLong.of(Long.parseLong(text)))
            .orElse(OptionalLong.empty());
    }
}

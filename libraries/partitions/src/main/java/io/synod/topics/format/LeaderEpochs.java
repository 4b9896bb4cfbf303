// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.synod.LogOptions;
import io.synod.spi.PartitionMarks;

/**
 * The leader epochs that Kafka clients see in one partition. A partition begins in epoch 0, and gets a new epoch only
 * when a restore or a recovery may have removed records from its end. All positions are Kafka's offsets.
 *
 * @param starts the epochs after 0, in ascending order of both fields.
 */
public record LeaderEpochs(List<Start> starts)
{
    public static final LeaderEpochs NONE = new LeaderEpochs(List.of());

    private static final String MARK = "epochs";
    private static final int MAX_STARTS = 4;
    /** New epochs are the seconds since this time, so that they exceed those that were lost in a restore. */
    private static final Instant ORIGIN = Instant.parse("2025-01-01T00:00:00Z");
    private static final Pattern START = Pattern.compile("([0-9]{1,10}):([0-9]{1,18})");

    /** An epoch and its first offset. */
    public record Start(int epoch, long offset)
    {
    }

    public static LeaderEpochs of(final PartitionMarks marks)
    {
        final String text = marks.property(MARK).orElse("");
        return text.isEmpty() ? NONE : new LeaderEpochs(START.matcher(text).results()
            .map(start -> new Start((int)Long.parseLong(start.group(1)), Long.parseLong(start.group(2)))).toList());
    }

    /** Returns the partition's options with these epochs, which must account for its cut, instead of that cut. */
    public LogOptions storeIn(final PartitionMarks marks)
    {
        return marks.replaceCut(MARK, encode());
    }

    public String encode()
    {
        return starts.stream().map(start -> start.epoch + ":" + start.offset).collect(Collectors.joining(","));
    }

    public int current()
    {
        return epochAt(Long.MAX_VALUE);
    }

    public int epochAt(final long offset)
    {
        int epoch = 0;
        for (final Start start : starts)
        {
            epoch = start.offset <= offset ? start.epoch : epoch;
        }
        return epoch;
    }

    /** Returns the highest epoch of this partition that does not exceed the given one. */
    public int floor(final int epoch)
    {
        return starts.stream().mapToInt(Start::epoch).filter(known -> known <= epoch).max().orElse(0);
    }

    /** Returns the highest epoch that had certainly begun at a time, in nanoseconds since 1970. */
    public int begunBefore(final long timeNs)
    {
        final long seconds = Duration.between(ORIGIN, Instant.EPOCH.plusNanos(timeNs)).toSeconds();
        return floor((int)Math.max(0, Math.min(Integer.MAX_VALUE, seconds - 1)));
    }

    /** Returns the offset from which the records of an epoch may have been replaced; the maximum if none were. */
    public long endOf(final int epoch)
    {
        for (final Start start : starts)
        {
            if (start.epoch > epoch)
            {
                return start.offset;
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * Adds an epoch that begins at an offset. If there are too many, the two oldest are merged. A client of the dropped
     * epoch then goes back further than necessary, but skips nothing.
     */
    public LeaderEpochs cutAt(final long offset, final Instant now)
    {
        final List<Start> next = new ArrayList<>(starts.stream().filter(start -> start.offset < offset).toList());
        final long seconds = Duration.between(ORIGIN, now).toSeconds();
        next.add(new Start(Math.toIntExact(Math.max(current() + 1L, seconds)), offset));
        if (next.size() > MAX_STARTS)
        {
            final Start oldest = next.remove(0);
            next.set(0, new Start(next.get(0).epoch, oldest.offset));
        }
        return new LeaderEpochs(List.copyOf(next));
    }
}

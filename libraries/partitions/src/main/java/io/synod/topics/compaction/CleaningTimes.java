// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** When the partition was cleaned, and how far. That is when the retention of its tombstones has begun. */
record CleaningTimes(List<Point> points)
{
    static final CleaningTimes NONE = new CleaningTimes(List.of());

    private static final int MAX_POINTS = 32;

    record Point(long throughSequence, long timeNs)
    {
    }

    long cleanedThrough()
    {
        return points.isEmpty() ? 0 : points.get(points.size() - 1).throughSequence;
    }

    /** The highest sequence that was cleaned at or before a time; 0 if there is none. */
    long cleanedBy(final long timeNs)
    {
        return points.stream().takeWhile(point -> point.timeNs <= timeNs).mapToLong(Point::throughSequence).max()
            .orElse(0);
    }

    /** When a sequence was cleaned, or a later time; {@link CleanerSettings#NEVER} if it has not been. */
    long timeOf(final long sequence)
    {
        return points.stream().filter(point -> point.throughSequence >= sequence).mapToLong(Point::timeNs).findFirst()
            .orElse(CleanerSettings.NEVER);
    }

    /** Adds a cleaning. To make room, it drops a point, whose tombstones then count as cleaned by the next one. */
    CleaningTimes with(final long throughSequence, final long timeNs, final long tombstoneNs)
    {
        final List<Point> all = new ArrayList<>(points);
        all.add(new Point(throughSequence, Math.max(timeNs, all.isEmpty() ? 0 : all.get(all.size() - 1).timeNs)));
        while (all.size() > 1 && all.get(1).timeNs + tombstoneNs <= timeNs)
        {
            all.remove(0);
        }
        if (all.size() > MAX_POINTS)
        {
            all.remove(IntStream.range(1, all.size() - 1).boxed()
                .min(Comparator.comparingLong(at -> all.get(at + 1).timeNs - all.get(at - 1).timeNs))
                .orElseThrow().intValue());
        }
        return new CleaningTimes(List.copyOf(all));
    }

    void write(final FieldWriter out)
    {
        out.writeAll(points, (point, to) -> to.writeLong(point.throughSequence).writeLong(point.timeNs));
    }

    static CleaningTimes read(final FieldReader in)
    {
        final List<Point> points = in.readAll(from -> new Point(from.readLong(), from.readLong()));
        Point previous = new Point(0, 0);
        for (final Point point : points)
        {
            FieldReader.require(previous.throughSequence <= point.throughSequence && previous.timeNs <= point.timeNs,
                "the cleanings of the snapshot are not in order");
            previous = point;
        }
        return new CleaningTimes(points);
    }
}

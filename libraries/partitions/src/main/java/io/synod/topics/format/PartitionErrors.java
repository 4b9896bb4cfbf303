// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.ListenerStatus;

/**
 * What has gone wrong for one group in one partition since the group was created or reset. {@code overtaken} counts the
 * records that retention deleted before the group had read them. The errors are stored as text:
 * <pre>
 * SKIPPED DEAD_LETTERS OVERTAKEN [(stopped|retrying) SEQUENCE ATTEMPTS CAUSE]
 * </pre>
 */
public record PartitionErrors(long skipped, long deadLetters, long overtaken, Optional<ListenerStatus.Failure> failure)
{
    public static final PartitionErrors NONE = new PartitionErrors(0, 0, 0, Optional.empty());
    /** The maximum length of a stored cause. The errors of 1,024 partitions must fit in one command. */
    public static final int MAX_CAUSE_LENGTH = 200;

    private static final String COUNT = "([0-9]{1,18})";
    private static final Pattern TEXT = Pattern.compile(
        COUNT + " " + COUNT + " " + COUNT + "(?: (stopped|retrying) " + COUNT + " ([0-9]{1,9}) (.*))?", Pattern.DOTALL);
    private static final int MAX_ATTEMPTS = 999_999_999;
    private static final long MAX_COUNT = 999_999_999_999_999_999L;

    public PartitionErrors with(final Optional<ListenerStatus.Failure> next)
    {
        return new PartitionErrors(skipped, deadLetters, overtaken, next);
    }

    /** Adds to the counts of records that were not processed, and clears the failure. */
    public PartitionErrors plus(final long moreSkipped, final long moreDeadLetters, final long moreOvertaken)
    {
        return new PartitionErrors(
            skipped + moreSkipped, deadLetters + moreDeadLetters, overtaken + moreOvertaken, Optional.empty());
    }

    /** Whether a consumer has stopped at a record, and no consumer has tried it since. */
    public boolean isStopped()
    {
        return failure.filter(ListenerStatus.Failure::isStopped).isPresent();
    }

    public byte[] encode()
    {
        return (skipped + " " + deadLetters + " " + overtaken + failure.map(each ->
            (each.isStopped() ? " stopped " : " retrying ") + Math.min(each.sequence(), MAX_COUNT) + " " +
            Math.min(each.attempts(), MAX_ATTEMPTS) + " " + shortened(each.cause())).orElse(""))
            .getBytes(StandardCharsets.UTF_8);
    }

    /** Decodes stored errors. A malformed value counts as no errors, because it must never stop the group. */
    public static PartitionErrors decode(final int partition, final byte[] stored)
    {
        final Matcher text = TEXT.matcher(new String(stored, StandardCharsets.UTF_8));
        if (!text.matches())
        {
            return NONE;
        }
        return new PartitionErrors(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)),
            Long.parseLong(text.group(3)), Optional.ofNullable(text.group(4)).map(state -> new ListenerStatus.Failure(
            partition, Long.parseLong(text.group(5)), Integer.parseInt(text.group(6)), "stopped".equals(state),
            shortened(text.group(7)))));
    }

    /** Reduces a cause to one short line of plain text, because it may quote a record and is printed on a terminal. */
    private static String shortened(final String cause)
    {
        final String start =
            cause.length() <= MAX_CAUSE_LENGTH ? cause : cause.substring(0, MAX_CAUSE_LENGTH - 3) + "...";
        return start.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header on each record of a producer whose application numbers its records. It has three decimal numbers,
 * separated by slashes.
 *
 * @param number the number that the application gave this record.
 * @param partitions the number of partitions among which the producer divides its records.
 * @param since the first record number sent with this partition count. All earlier records had been acknowledged when
 *     that record was sent.
 */
public record ProducerMark(long number, int partitions, long since)
{
    public static final String HEADER = "synod.number";
    /** The mark of a producer that has no record. */
    public static final ProducerMark NONE = new ProducerMark(0, 0, 0);
    /** The largest number with 18 digits. */
    public static final long MAX_NUMBER = 999_999_999_999_999_999L;

    private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,17})/([1-9][0-9]{0,3})/([1-9][0-9]{0,17})");

    public RecordFormat.Field toHeader()
    {
        return new RecordFormat.Field(
            HEADER, (number + "/" + partitions + "/" + since).getBytes(StandardCharsets.US_ASCII));
    }

    /** Empty if the record has no valid mark. */
    public static Optional<ProducerMark> of(final RecordFormat record)
    {
        return record.headers().stream().filter(header -> HEADER.equals(header.name()) && header.value() != null)
            .map(header -> TEXT.matcher(new String(header.value(), StandardCharsets.US_ASCII))).filter(Matcher::matches)
            .findFirst().map(parts -> new ProducerMark(
                Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3))));
    }
}

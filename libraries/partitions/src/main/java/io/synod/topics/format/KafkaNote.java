// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a Kafka gateway stores with an offset, besides the client's text.
 *
 * @param epoch        the partition's leader epoch when the offset was stored.
 * @param clientEpoch  the leader epoch that the client has committed; -1 for none.
 * @param isUnresolved whether the client has committed -2, which stands for the oldest record, and expects to read that
 *     value back.
 */
public record KafkaNote(int epoch, int clientEpoch, boolean isUnresolved)
{
    /** The note of an offset that was stored without one. */
    public static final KafkaNote NONE = new KafkaNote(0, -1, false);

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,10}) (-1|[0-9]{1,10}) ([01])( .*)?");

    String encode()
    {
        return epoch + " " + clientEpoch + " " + (isUnresolved ? 1 : 0);
    }

    /** Ignores fields that a later release appends. Returns {@link #NONE} if the text is malformed. */
    static KafkaNote decode(final String text)
    {
        final Matcher fields = TEXT.matcher(text);
        return !fields.matches() ? NONE : new KafkaNote(
            (int)Long.parseLong(fields.group(1)), (int)Long.parseLong(fields.group(2)), fields.group(3).equals("1"));
    }
}

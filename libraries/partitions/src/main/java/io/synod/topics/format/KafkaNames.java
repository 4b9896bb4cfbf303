// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

import io.synod.support.MessageDigests;

/** Maps the names that Kafka clients use to Synod's. Data is stored under the results, so they must not change. */
public final class KafkaNames
{
    /** The prefix of a topic whose Kafka name starts with punctuation. */
    public static final String ESCAPE = "kafka/x";

    private static final int READABLE_LENGTH = 40;
    private static final int HASH_BYTES = 10;
    private static final int QUOTED_LENGTH = 200;
    private static final Pattern DERIVED = Pattern.compile("k-.*-[0-9a-f]{20}");
    private static final Pattern FORBIDDEN = Pattern.compile("[^A-Za-z0-9._-]");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private KafkaNames()
    {
    }

    /**
     * Returns the id unchanged if it is a valid Synod name, and otherwise {@code k-PREFIX-HASH}, derived from the id.
     * An id that already has that form is also replaced, so that two ids never share a name.
     */
    public static String group(final String groupId)
    {
        if (GroupKeys.isName(groupId) && !DERIVED.matcher(groupId).matches())
        {
            return groupId;
        }
        final String beginning = groupId.substring(0, Math.min(groupId.length(), READABLE_LENGTH));
        final byte[] hash = MessageDigests.sha256().digest(groupId.getBytes(StandardCharsets.UTF_8));
        return "k-" + FORBIDDEN.matcher(beginning).replaceAll("_") + "-" +
            HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    }

    /** Does not check that the name is legal. */
    public static String topic(final String kafkaName)
    {
        return kafkaName.isEmpty() || Character.isLetterOrDigit(kafkaName.charAt(0)) ? kafkaName : ESCAPE + kafkaName;
    }

    /** Quotes an id that a client has chosen, for a line of a report: shortened, and in printable ASCII. */
    public static String quoted(final String id)
    {
        final String shown = id.length() > QUOTED_LENGTH ? id.substring(0, QUOTED_LENGTH) + "..." : id;
        return "'" + UNPRINTABLE.matcher(shown).replaceAll("?") + "'";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

import io.synod.support.MessageDigests;
import io.synod.topics.format.GroupKeys;

/** Maps Kafka's group ids, which are arbitrary strings, to the names of Synod's groups. */
public final class GroupNames
{
    private static final int READABLE_LENGTH = 40;
    private static final int HASH_BYTES = 10;
    private static final Pattern DERIVED = Pattern.compile("k-.*-[0-9a-f]{20}");
    private static final Pattern FORBIDDEN = Pattern.compile("[^A-Za-z0-9._-]");

    private GroupNames()
    {
    }

    /**
     * Returns the id unchanged if it is a valid Synod name, and otherwise {@code k-PREFIX-HASH}, derived from the id.
     * An id that already has that form is also replaced, so that two ids never share a name. Offsets are stored under
     * the name, so the mapping must not change.
     */
    public static String toSynod(final String groupId)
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
}

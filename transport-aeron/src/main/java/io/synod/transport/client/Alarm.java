// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * A problem that a member has detected in itself.
 *
 * @param ageMs the time since the member detected it.
 * @param cause what the member observed, as in "only 4096 bytes are free".
 */
@Internal
public record Alarm(AlarmKind kind, long ageMs, String cause)
{
    /** Maximum length of a cause in bytes. */
    public static final int MAX_CAUSE_LENGTH = 512;

    /**
     * Converts a text to at most {@link #MAX_CAUSE_LENGTH} printable ASCII characters, safe for the wire and for
     * terminals.
     *
     * @param text any text, such as an exception's message.
     */
    public static String causeOf(final String text)
    {
        final String printable = text.replaceAll("[^ -~]", "?");
        return printable.length() <= MAX_CAUSE_LENGTH ? printable : printable.substring(0, MAX_CAUSE_LENGTH);
    }
}

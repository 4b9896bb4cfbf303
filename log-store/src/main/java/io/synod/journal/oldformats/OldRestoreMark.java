// SPDX-License-Identifier: Apache-2.0
package io.synod.journal.oldformats;

import java.util.Optional;

/**
 * Format 1 of the file {@code restored}, which release 0.0.2 wrote. It has no next slot, because that release decided
 * no entry that announces a restore.
 */
public record OldRestoreMark(long origin, int epoch)
{
    /** The origin follows, and optionally the epoch. */
    private static final String HEAD = "synod-restored 1 ";

    /**
     * Returns nothing if the text has another format.
     *
     * @throws NumberFormatException if the text is damaged.
     */
    public static Optional<OldRestoreMark> parse(final String text)
    {
        if (!text.startsWith(HEAD))
        {
            return Optional.empty();
        }
        final String[] numbers = text.substring(HEAD.length()).split(" ", 2);
        return Optional.of(new OldRestoreMark(
            Long.parseUnsignedLong(numbers[0], 16), numbers.length == 1 ? 1 : Integer.parseInt(numbers[1])));
    }
}

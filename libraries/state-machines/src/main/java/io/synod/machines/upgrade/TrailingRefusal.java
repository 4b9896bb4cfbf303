// SPDX-License-Identifier: Apache-2.0
package io.synod.machines.upgrade;

import io.synod.support.BoundedReader;

/** A store of 1.1.0 refuses with {@code LIMIT} in place of {@code NO_SPACE}, and appends the real code to the text. */
public final class TrailingRefusal
{
    private TrailingRefusal()
    {
    }

    /** Returns the code after the text if there is one, and otherwise the code at the start of the answer. */
    public static int codeOf(final int leading, final BoundedReader afterText)
    {
        return afterText.isAtEnd() ? leading : afterText.readByte();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.util.List;

/** What a declaration says about null: for its value, and for each of its type arguments. */
record Nulls(Mark mark, List<Nulls> arguments)
{
    static final Nulls UNKNOWN = new Nulls(Mark.NONE, List.of());

    enum Mark
    {
        NONE, NULLABLE, NOT_NULL
    }

    Nulls with(final Mark other)
    {
        return new Nulls(other, arguments);
    }

    Nulls argument(final int index)
    {
        return index < arguments.size() ? arguments.get(index) : UNKNOWN;
    }
}

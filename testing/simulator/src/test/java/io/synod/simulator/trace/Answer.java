// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.trace;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A promise as far as it was sent: what a member holds from a slot on. It is whole if the member holds nothing at or
 * above the limit. Immutable.
 */
record Answer(Span chain, NavigableMap<Long, Held> held, long from, long limit, boolean isWhole)
{
    /** This answer with a further part, which takes the place of what was said of its slots; null if there is a gap. */
    Answer with(final Answer part)
    {
        if (part.from < from || part.from > limit)
        {
            return null;
        }
        final NavigableMap<Long, Held> all = new TreeMap<>(held.headMap(part.from, false));
        all.putAll(part.held);
        return new Answer(part.chain, all, from, part.limit, part.isWhole);
    }
}

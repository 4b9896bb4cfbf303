// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.scenario;

import java.util.ArrayList;
import java.util.List;

/** A mistake: texts of one file, each there exactly once, and what stands there instead. */
record Patch(String file, List<String[]> changes)
{
    private static final String CORE = "paxos-core/src/main/java/io/synod/";

    static Patch of(final String file, final String before, final String after)
    {
        return new Patch(CORE + file, List.<String[]>of(new String[]{ before, after }));
    }

    static Patch ofTransport(final String file, final String before, final String after)
    {
        return new Patch("transport-aeron/src/main/java/io/synod/transport/" + file,
            List.<String[]>of(new String[]{ before, after }));
    }

    Patch and(final String before, final String after)
    {
        final List<String[]> more = new ArrayList<>(changes);
        more.add(new String[]{ before, after });
        return new Patch(file, more);
    }

    String applyTo(final String source)
    {
        String text = source;
        for (final String[] change : changes)
        {
            final int at = text.indexOf(change[0]);
            if (at < 0 || text.indexOf(change[0], at + 1) >= 0)
            {
                throw new AssertionError(file + " has not exactly once: " + change[0]);
            }
            text = text.replace(change[0], change[1]);
        }
        return text;
    }
}

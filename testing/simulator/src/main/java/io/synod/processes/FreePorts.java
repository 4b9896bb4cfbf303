// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.annotation.Internal;
import io.synod.protocol.ConfigException;
import io.synod.testkit.LoopbackPorts;

/**
 * Finds free UDP ports on the loopback address, below the system's ephemeral port range.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class FreePorts
{
    private FreePorts()
    {
    }

    /** Returns distinct ports that are currently free. They are not reserved, so use them promptly. */
    public static List<Integer> find(final int count)
    {
        final List<Integer> found = IntStream.of(LoopbackPorts.find(count)).boxed().toList();
        if (found.size() < count)
        {
            throw new ConfigException(
                "could not find " + count + " free UDP ports on 127.0.0.1 in [" + LoopbackPorts.FIRST + ", " +
                LoopbackPorts.LIMIT + "): stop the processes that use them");
        }
        return found;
    }

    /**
     * Returns a member list on free ports, as {@code 0=127.0.0.1:port,1=127.0.0.1:port,...}.
     *
     * @param count the number of members.
     */
    public static String members(final int count)
    {
        final List<Integer> ports = find(count);
        return IntStream.range(0, count).mapToObj(memberId -> memberId + "=127.0.0.1:" + ports.get(memberId))
            .collect(Collectors.joining(","));
    }
}

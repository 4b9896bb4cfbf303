// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

import org.agrona.concurrent.status.CountersReader;

import io.synod.bench.system.ClusterSetup;
import io.synod.node.NodeFile;

/** Reads the counters of a member in another process on this machine, directly from its file. */
public final class MemberCounters
{
    private final Map<String, Integer> ids = new HashMap<>();
    private final CountersReader counters;
    private final boolean isMachineHosted;

    /**
     * Opens a member's counters. Call it once the member is running, because each start creates new ones.
     *
     * @throws IOException if it has none.
     */
    public MemberCounters(final ClusterSetup setup, final int memberId) throws IOException
    {
        try (NodeFile file = NodeFile.open(setup.directoryOf(memberId)))
        {
            counters = new CountersReader(file.countersMetadata(), file.countersValues());
        }
        isMachineHosted = setup.options().containsKey(SynodContender.STATE);
        // A label is the counter's name, a colon, and a description.
        counters.forEach((final int id, final String label) -> ids.put(label.split(":", 2)[0], id));
    }

    /** The last sequence that it knows to be decided; 0 for none. */
    public long decidedSequence()
    {
        return value("decidedSequence");
    }

    /** The last slot that it knows to be decided, with all before it; 0 for none. */
    public long decidedThrough()
    {
        return value("decidedThrough");
    }

    /** The last slot that it has stored for the leader it follows; 0 for none. */
    public long acceptedThrough()
    {
        return value("acceptedThrough");
    }

    /** Whether it has all commands up to one, and its state machine too if it hosts one. */
    public boolean hasApplied(final long sequence)
    {
        return decidedSequence() >= sequence && (!isMachineHosted || value("appliedSequence") >= sequence);
    }

    private long value(final String label)
    {
        return counters.getCounterValue(ids.get(label));
    }
}

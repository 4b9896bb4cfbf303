// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The result of a check by {@link Serializability}.
 *
 * @param anomalies   one example of each kind of anomaly that was found.
 * @param description a readable explanation, with the number of transactions of each outcome.
 */
public record Report(List<Anomaly> anomalies, String description)
{
    /**
     * The prefix of the description of an undecided report. A boolean component would be simpler, but would change this
     * record's released API.
     */
    static final String UNDECIDED = "Could not decide whether ";

    /** Keeps a copy of the list. */
    public Report
    {
        anomalies = List.copyOf(anomalies);
    }

    /**
     * Returns false if the checker found neither an anomaly nor a serial order before it gave up. That happens only
     * with registers.
     */
    public boolean isDecided()
    {
        return !description.startsWith(UNDECIDED);
    }

    /** Returns whether no anomaly was found. That proves serializability only if {@link #isDecided} is true. */
    public boolean isValid()
    {
        return anomalies.isEmpty();
    }

    /** Returns the kinds of the anomalies, for testing a system that allows some of them. */
    public Set<Anomaly.Kind> kinds()
    {
        final Set<Anomaly.Kind> kinds = EnumSet.noneOf(Anomaly.Kind.class);
        anomalies.forEach(anomaly -> kinds.add(anomaly.kind()));
        return kinds;
    }

    /** Returns the description, for use in an assertion message. */
    @Override
    public String toString()
    {
        return description;
    }
}

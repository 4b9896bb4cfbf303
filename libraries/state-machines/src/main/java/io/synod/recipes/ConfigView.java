// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values of a {@link LiveConfig} as this process sees them. They are the latest values from the cluster, overlaid
 * with this process's own changes that the watch has not yet delivered.
 */
final class ConfigView
{
    /** A local change at a revision. The text is null for a removal. */
    private record LocalChange(long revision, String text)
    {
    }

    /** Guarded by this object, like the next two fields. */
    private final Map<String, LocalChange> localChanges = new HashMap<>();
    private Map<String, String> received = Map.of();
    private long reportedRevision;
    /** The merged values. The map is replaced, never modified. */
    private volatile Map<String, String> merged = Map.of();

    synchronized void onReceived(final Map<String, String> texts, final long revision)
    {
        received = texts;
        reportedRevision = revision;
        localChanges.values().removeIf(change -> change.revision() <= revision);
        merge();
    }

    /** Records a change by this process. A null text is a removal. */
    synchronized void onChanged(final String key, final String text, final long revision)
    {
        if (revision > reportedRevision && (!localChanges.containsKey(key) ||
            revision > localChanges.get(key).revision()))
        {
            localChanges.put(key, new LocalChange(revision, text));
            merge();
        }
    }

    private void merge()
    {
        final Map<String, String> next = new TreeMap<>(received);
        localChanges.forEach((key, change) -> next.put(key, change.text()));
        next.values().removeIf(text -> text == null);
        merged = Collections.unmodifiableMap(next);
    }

    Map<String, String> all()
    {
        return merged;
    }
}

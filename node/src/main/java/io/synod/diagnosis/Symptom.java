// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import io.synod.annotation.Internal;

/**
 * Something that is wrong with a cluster: what was found, what it means, and the remedy. {@code withoutNames} replaces
 * {@code found} for viewers who may not see the names of logs, or the state.
 */
@Internal
public record Symptom(String found, String means, String remedy, String withoutNames)
{
    /** Creates a finding that names no log, so that all viewers get the same text. */
    public Symptom(final String found, final String means, final String remedy)
    {
        this(found, means, remedy, found);
    }
}

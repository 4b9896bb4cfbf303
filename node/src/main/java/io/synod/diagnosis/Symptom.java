// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import io.synod.annotation.Internal;

/** Something that is wrong with a cluster. */
@Internal
public record Symptom(String found, String means, String remedy, String withoutNames)
{
    /** For a finding that names no log, and so needs no other text for viewers who may not see names. */
    public Symptom(final String found, final String means, final String remedy)
    {
        this(found, means, remedy, found);
    }
}

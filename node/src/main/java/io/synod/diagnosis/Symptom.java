// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import io.synod.annotation.Internal;

/** Something that is wrong with a cluster. */
@Internal
public record Symptom(String found, String means, String remedy, String withoutNames)
{
    /** For a finding without log names, which only some viewers may see. */
    public Symptom(final String found, final String means, final String remedy)
    {
        this(found, means, remedy, found);
    }
}

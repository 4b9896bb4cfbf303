// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import io.synod.annotation.Internal;

/** Something that is wrong with a cluster. */
@Internal
public record Symptom(String found, String means, String remedy)
{
}

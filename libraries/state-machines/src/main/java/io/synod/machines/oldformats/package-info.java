// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the snapshots that only earlier releases wrote.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.machines.oldformats;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the snapshots and commands that only earlier releases wrote.
 * <p>
 * May import: {@code io.synod.support}.
 */
@Internal
package io.synod.machines.oldformats;

import io.synod.annotation.Internal;

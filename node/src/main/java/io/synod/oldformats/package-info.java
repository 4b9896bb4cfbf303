// SPDX-License-Identifier: Apache-2.0
/**
 * What only reads the snapshots and files that earlier releases wrote.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.oldformats;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * A disk for snapshots that forgets, fails, fills up and rots.
 *
 * May import: snapshot.
 */
@Internal
package io.synod.snapshot.memory;

import io.synod.annotation.Internal;

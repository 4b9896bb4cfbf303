// SPDX-License-Identifier: Apache-2.0
/**
 * A disk for snapshots that forgets, fails, fills up and rots.
 *
 * May import: snapshot.
 */
package io.synod.snapshot.memory;

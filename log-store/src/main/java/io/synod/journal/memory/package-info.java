// SPDX-License-Identifier: Apache-2.0
/**
 * Disks in memory that simulate failures of real ones, for the tests of the journal and for the simulator.
 *
 * May import: journal.
 */
@Internal
package io.synod.journal.memory;

import io.synod.annotation.Internal;

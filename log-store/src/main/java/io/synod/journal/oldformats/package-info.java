// SPDX-License-Identifier: Apache-2.0
/**
 * What only reads the formats of marks and backups that earlier releases wrote. Records, segments and snapshots have no
 * such formats.
 * May import nothing.
 */
@Internal
package io.synod.journal.oldformats;

import io.synod.annotation.Internal;

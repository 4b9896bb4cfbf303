// SPDX-License-Identifier: Apache-2.0
/**
 * {@code synod snapshot}: takes, lists and verifies snapshots.
 * <p>
 * May import: tools.status, tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.snapshots;

import io.synod.annotation.Internal;

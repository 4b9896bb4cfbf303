// SPDX-License-Identifier: Apache-2.0
/**
 * Shows the state of a cluster: {@code synod status}, {@code top} and {@code doctor}.
 * <p>
 * May import: tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.status;

import io.synod.annotation.Internal;

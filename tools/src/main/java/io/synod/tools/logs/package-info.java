// SPDX-License-Identifier: Apache-2.0
/**
 * Manages named logs: {@code synod log} and {@code synod partition}.
 * <p>
 * May import: tools.restore, tools.status, tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.logs;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * Manages and uses topics: {@code synod topic} and {@code synod group}.
 * <p>
 * May import: tools.logs, tools.restore, tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.topics;

import io.synod.annotation.Internal;

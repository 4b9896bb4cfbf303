// SPDX-License-Identifier: Apache-2.0
/**
 * Writes and reads the commands of one log: {@code synod append}, {@code tail} and {@code subscriptions}.
 * <p>
 * May import: tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.data;

import io.synod.annotation.Internal;

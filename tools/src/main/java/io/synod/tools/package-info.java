// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code synod} command.
 *
 * <p>May import everything but {@code bench}.
 */
@Internal
package io.synod.tools;

import io.synod.annotation.Internal;

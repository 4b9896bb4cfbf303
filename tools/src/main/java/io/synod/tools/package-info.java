// SPDX-License-Identifier: Apache-2.0

/**
 * The {@code synod} command.
 *
 * <p>May import the log and the libraries, but no gateway and nothing of {@code testing}.
 */
@Internal
package io.synod.tools;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * {@code synod xa}: lists and resolves XA transactions.
 * <p>
 * May import: tools.cli, and the modules that tools depends on.
 */
@Internal
package io.synod.tools.xa;

import io.synod.annotation.Internal;

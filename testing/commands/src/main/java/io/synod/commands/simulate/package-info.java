// SPDX-License-Identifier: Apache-2.0
/**
 * The command {@code synod simulate}.
 * <p>
 * May import: {@code commands.bank}, {@code commands.nodes}, {@code tools.cli} and the simulator.
 */
@Internal
package io.synod.commands.simulate;

import io.synod.annotation.Internal;

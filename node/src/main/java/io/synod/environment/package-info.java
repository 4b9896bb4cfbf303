// SPDX-License-Identifier: Apache-2.0
/**
 * What a node takes from the machine: time, randomness, threads and files. The simulator replaces all of it.
 * <p>
 * May import: the modules that this module depends on.
 */
@Internal
package io.synod.environment;

import io.synod.annotation.Internal;

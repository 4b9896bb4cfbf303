// SPDX-License-Identifier: Apache-2.0
/**
 * What all commands share: common options, exit codes, error messages, input and output.
 * <p>
 * May import: the modules that tools depends on.
 */
@Internal
package io.synod.tools.cli;

import io.synod.annotation.Internal;

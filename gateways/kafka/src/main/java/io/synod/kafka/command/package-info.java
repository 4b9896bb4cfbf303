// SPDX-License-Identifier: Apache-2.0
/**
 * The gateway as {@code synod node --kafka} runs it.
 *
 * <p>May import: {@code io.synod.kafka} and {@code io.synod.tools}, which is an optional dependency.
 */
@Internal
package io.synod.kafka.command;

import io.synod.annotation.Internal;

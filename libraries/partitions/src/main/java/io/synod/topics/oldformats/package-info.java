// SPDX-License-Identifier: Apache-2.0
/**
 * Recognizes what only earlier releases stored in topics.
 * <p>
 * May import: {@code io.synod} and {@code io.synod.topics.format}.
 */
@Internal
package io.synod.topics.oldformats;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * What only clients of 1.1.0 need from the consumers of topics.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.topics.upgrade;

import io.synod.annotation.Internal;

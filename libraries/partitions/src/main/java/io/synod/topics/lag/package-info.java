// SPDX-License-Identifier: Apache-2.0
/**
 * Measures the lag of consumer groups on the members, so that it is known while no consumer runs.
 *
 * <p>May import {@code io.synod.topics.format}, {@code io.synod.store} and {@code io.synod}.
 */
@Internal
package io.synod.topics.lag;

import io.synod.annotation.Internal;

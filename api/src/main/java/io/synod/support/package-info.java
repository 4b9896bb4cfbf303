// SPDX-License-Identifier: Apache-2.0
/**
 * Small helpers that several modules share, and that know nothing of logs. The API uses some of them, so they cannot be
 * in {@code io.synod.spi}, which uses the API.
 * <p>
 * May import: annotation, failure, support.upgrade.
 */
@Internal
package io.synod.support;

import io.synod.annotation.Internal;

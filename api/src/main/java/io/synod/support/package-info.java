// SPDX-License-Identifier: Apache-2.0
/**
 * Small helpers that several modules share.
 * <p>
 * May import: annotation, failure.
 */
@Internal
package io.synod.support;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * What only an upgrade from release 1.1.0 needs. The next release deletes this package.
 * <p>
 * May import: annotation.
 */
@Internal
package io.synod.support.upgrade;

import io.synod.annotation.Internal;

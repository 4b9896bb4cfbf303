// SPDX-License-Identifier: Apache-2.0
/**
 * What only the members and clients of release 1.1.0 need. The next release deletes this package.
 * <p>
 * May import: {@code io.synod.services.json}, and {@code io.synod}.
 */
@Internal
package io.synod.services.upgrade;

import io.synod.annotation.Internal;

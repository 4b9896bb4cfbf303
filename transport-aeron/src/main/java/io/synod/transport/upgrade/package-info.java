// SPDX-License-Identifier: Apache-2.0
/**
 * What only the members and clients of 1.1.0 need. The next release deletes this package, and the calls to it.
 * <p>
 * May import: codecs.
 */
@Internal
package io.synod.transport.upgrade;

import io.synod.annotation.Internal;

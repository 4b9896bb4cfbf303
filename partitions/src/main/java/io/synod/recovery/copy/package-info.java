// SPDX-License-Identifier: Apache-2.0
/**
 * What the repairs of a recovery work on, and what they report.
 * <p>
 * May import: the API of the node.
 */
@Internal
package io.synod.recovery.copy;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * The log copies that a recovery repairs, and the findings that it reports.
 *
 * May import: the API of the node.
 */
@Internal
package io.synod.recovery.copy;

import io.synod.annotation.Internal;

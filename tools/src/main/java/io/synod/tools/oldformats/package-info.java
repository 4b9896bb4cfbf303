// SPDX-License-Identifier: Apache-2.0
/**
 * Finds the files that only commands of earlier releases wrote.
 * <p>
 * May import: nothing of Synod.
 */
@Internal
package io.synod.tools.oldformats;

import io.synod.annotation.Internal;

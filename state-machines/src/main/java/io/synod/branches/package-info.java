// SPDX-License-Identifier: Apache-2.0
/**
 * The records that {@code synod-xa} keeps in a store. They are here so that {@code synod xa} can read them without
 * Narayana.
 *
 * <pre>
 *   BranchTable ---&gt; BranchRecord, BranchKeys
 * </pre>
 *
 * May import: {@code io.synod.store} and {@code io.synod}.
 */
@Internal
package io.synod.branches;

import io.synod.annotation.Internal;

// SPDX-License-Identifier: Apache-2.0
/**
 * The records that the XA module {@code synod-xa} keeps in a store. They are in this module so that the command {@code
 * synod xa} can read them without Narayana, the transaction manager.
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

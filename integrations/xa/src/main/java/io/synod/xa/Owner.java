// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import io.synod.store.HeldLease;

/** A name under which this process may log decisions, until the lease of its owner key expires. */
record Owner(String name, HeldLease lease)
{
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import io.synod.store.HeldLease;

/** A name under which this process may log decisions, for as long as the lease of its key lives. */
record Owner(String name, HeldLease lease)
{
}

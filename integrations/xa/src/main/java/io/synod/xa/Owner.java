// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import io.synod.store.HeldLease;

/**
 * One registration of this process in the store. The process may log commit decisions under this name as long as its
 * owner key exists. The store deletes that key when the lease expires.
 */
record Owner(String name, HeldLease lease)
{
}

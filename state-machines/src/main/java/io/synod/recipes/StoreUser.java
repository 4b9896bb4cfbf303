// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;

import io.synod.store.Store;

/** Works with the keys of a store that have a common prefix. */
abstract class StoreUser
{
    final Store store;
    final String prefix;

    StoreUser(final Store store, final String prefix)
    {
        this.store = Objects.requireNonNull(store, "store must not be null");
        this.prefix = prefix;
    }
}

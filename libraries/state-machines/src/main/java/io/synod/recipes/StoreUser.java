// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Objects;

import io.synod.store.Store;

/** The base class of recipes whose keys in a store have a common prefix. */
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

// SPDX-License-Identifier: Apache-2.0
/** The store, recipes, and several state machines on one log. */
module io.synod.machines
{
    requires transitive io.synod.node;

    exports io.synod.machines;
    exports io.synod.map;
    exports io.synod.recipes;
    exports io.synod.store;
    exports io.synod.tree;

    exports io.synod.branches to io.synod.tools, io.synod.xa;
    exports io.synod.store.engine to io.synod.partitions;

    provides io.synod.MachineKind with io.synod.store.StoreKind;
}

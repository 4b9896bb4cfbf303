// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.function.Function;

import io.synod.ReplicatedStateMachine;
import io.synod.catalog.Replicas;
import io.synod.catalog.Salvage;
import io.synod.logs.NamedReplica;

/** Lets the simulator check what the catalog's agent does to a node's replicas. The defaults change nothing. */
public interface CatalogProbe
{
    CatalogProbe NONE = new CatalogProbe()
    {
    };

    default Replicas replicas(final Replicas replicas)
    {
        return replicas;
    }

    default Salvage salvage(final Salvage salvage)
    {
        return salvage;
    }

    /** Returns the factory of the state machines of all logs but the catalog. */
    default Function<NamedReplica, ReplicatedStateMachine> machines(
        final Function<NamedReplica, ReplicatedStateMachine> registered)
    {
        return registered;
    }
}

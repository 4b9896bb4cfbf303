// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.List;
import java.util.function.Supplier;

import io.synod.ReplicatedStateMachine;

/** One release of the user's state machine, with the invariants that its instances must satisfy. */
record Code<M extends ReplicatedStateMachine>(Supplier<M> machines, List<Invariant<M>> invariants)
{
}

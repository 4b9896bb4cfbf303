// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.function.Predicate;

/** A condition that must be true in every state of the state machine. */
record Invariant<M>(String name, Predicate<? super M> holds)
{
}

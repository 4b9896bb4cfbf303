// SPDX-License-Identifier: Apache-2.0

/**
 * Breadth-first search over the real core in a small scope: what the simulator samples, done whole.
 *
 * <p>The search runs one member at a time. A member is deterministic and shares nothing, so what an input does to it
 * depends on its own state only, and is found out once, by the real core; the states of the cluster are then triples of
 * numbers:
 * <pre>
 *    Search          (a, b, c) --- each input of each member ---&gt; (a', b, c)         millions of triples of ints
 *      | asks                                                     | FactsChecker on what is new
 *    MemberStates    a, input ---&gt; a'                             thousands, each worked out once
 *      | replays the inputs that lead to a, adds one
 *    LiveMember      the real Replica on a MemoryJournal, watched by LocalChecker
 * </pre>
 *
 * <p>May import: simulator.check, the core, its test kit.
 */
package io.synod.simulator.exhaustive;

// SPDX-License-Identifier: Apache-2.0
/**
 * The replicated log as applications see it: the interfaces that an embedded node and a remote client share. Start with
 * {@link io.synod.OrderedLog} and {@link io.synod.ReplicatedStateMachine}.
 * <p>
 * May import: annotation, failure, support.
 */
package io.synod;

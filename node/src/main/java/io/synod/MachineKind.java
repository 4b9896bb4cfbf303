// SPDX-License-Identifier: Apache-2.0
package io.synod;

/**
 * Creates the state machines of the named logs whose {@link LogOptions#machine} is this kind's name. Every member needs
 * the same kinds. Register one with {@code NodeBuilder.machineKind}, or as a {@link java.util.ServiceLoader} provider.
 */
public interface MachineKind
{
    /** Returns the name by which logs refer to this kind, such as {@code store}. */
    String name();

    /**
     * Creates an empty state machine, each time this member opens a replica of a log. It must not wait for any log. If
     * it throws, that replica stays closed and the member's other logs keep running.
     *
     * @param context describes the log and this member.
     * @return a new instance.
     */
    ReplicatedStateMachine create(MachineContext context);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

import org.agrona.DirectBuffer;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.spi.ReservedProperties;

/**
 * Runs state machines that send messages to other named logs, exactly once and in order, whichever members crash.
 * Register the {@link MachineKind} on every member, and create logs with it:
 * <pre>{@code
 * MachineKind accounts = Messaging.kind("account", (context, outbox) -> new Account(outbox));
 * SynodNode node = builder.machineKind(accounts).start();
 * node.logs().createIfAbsent("alice", Messaging.options("account")).join();
 * }</pre>
 * Clients submit commands and queries as usual. Messages travel as commands of the target log, so its subscribers see
 * them; {@link #isReserved} recognizes those commands. To test such state machines, use
 * {@code io.synod.simulation.Simulation.ofLogs}.
 */
public final class Messaging
{
    private static final String PROPERTY = ReservedProperties.OUTBOX;

    private Messaging()
    {
    }

    /**
     * Returns the options for a log that sends or receives messages. They name the state machine and set the property
     * {@code outbox=true}, by which a backup finds the logs that it must pause.
     *
     * @param kind the name of a kind whose state machines are run by this class.
     */
    public static LogOptions options(final String kind)
    {
        return options(kind, LogOptions.defaults());
    }

    /**
     * Like {@link #options(String)}, but adds to other options.
     *
     * @param kind the name of a kind whose state machines are run by this class.
     * @param base the log's other options.
     */
    public static LogOptions options(final String kind, final LogOptions base)
    {
        return base.withMachine(kind).withProperty(PROPERTY, "true");
    }

    /**
     * Returns whether a log was created with {@link #options}.
     *
     * @param options the log's options.
     */
    public static boolean hasOutbox(final LogOptions options)
    {
        return options.machine().isPresent() && options.property(PROPERTY).equals(Optional.of("true"));
    }

    /**
     * Returns a kind of state machine that can send and receive messages.
     *
     * @param name    the name by which logs refer to the kind.
     * @param factory creates an empty state machine for a replica.
     */
    public static MachineKind kind(
        final String name, final BiFunction<MachineContext, MessageOutbox, ? extends MessagingMachine> factory)
    {
        Objects.requireNonNull(name, "name must not be null");
        Objects.requireNonNull(factory, "factory must not be null");
        return new MachineKind()
        {
            @Override
            public String name()
            {
                return name;
            }

            @Override
            public ReplicatedStateMachine create(final MachineContext context)
            {
                return host(context, outbox -> factory.apply(context, outbox));
            }
        };
    }

    /**
     * Creates a state machine with an outbox. Use it to implement {@link MachineKind#create} in a class of your own,
     * for example for the {@link java.util.ServiceLoader}, or to allow a {@linkplain MachineKind#allowsTrial trial
     * restore}.
     *
     * @param context the replica's context.
     * @param factory creates an empty state machine.
     * @throws IllegalArgumentException if the log was not created with {@link #options}.
     */
    public static ReplicatedStateMachine host(
        final MachineContext context, final Function<MessageOutbox, ? extends MessagingMachine> factory)
    {
        return new MessagingWrapper(context, factory);
    }

    /**
     * Returns whether a command or query belongs to messaging. These start with the byte {@code 0xf5} and the ASCII
     * text {@code SynodMs}, and never reach {@link MessagingMachine#onCommand}.
     *
     * @param buffer contains the command.
     * @param offset where the command starts in the buffer.
     * @param length the length of the command.
     */
    public static boolean isReserved(final DirectBuffer buffer, final int offset, final int length)
    {
        return Envelope.isEnvelope(buffer, offset, length);
    }
}

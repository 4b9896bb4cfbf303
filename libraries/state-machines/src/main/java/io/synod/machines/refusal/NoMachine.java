// SPDX-License-Identifier: Apache-2.0
package io.synod.machines.refusal;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;

/** The response to a request that names no existing state machine: a distinctive marker, followed by a message. */
public final class NoMachine
{
    private static final byte[] MARK = "\0synod.no-machine\0".getBytes(StandardCharsets.US_ASCII);

    private NoMachine()
    {
    }

    public static void reply(final ReplicatedStateMachine.Reply reply, final String text)
    {
        final byte[] words = text.getBytes(StandardCharsets.US_ASCII);
        final byte[] answer = Arrays.copyOf(MARK, MARK.length + words.length);
        System.arraycopy(words, 0, answer, MARK.length, words.length);
        reply.reply(new UnsafeBuffer(answer), 0, answer.length);
    }

    /**
     * Returns advice for the user of a {@code client} class if the answer is this refusal; otherwise null. The advice
     * assumes that the client was given the log itself instead of a {@code MachineLog}, although the members run
     * several state machines.
     */
    public static String adviceFor(final byte[] answer, final Class<?> client)
    {
        final String name = client.getSimpleName();
        return textOf(answer) == null ? null : "the members host several state machines, and " + name +
            " needs the name of its machine: write " + name + ".on(MachineLog.of(log, NAME)), with the NAME that was " +
            "given to StateMachines.add";
    }

    /** Returns the message, or null if the response came from a state machine. */
    public static String textOf(final byte[] answer)
    {
        return answer.length < MARK.length || !Arrays.equals(answer, 0, MARK.length, MARK, 0, MARK.length) ? null :
            new String(answer, MARK.length, answer.length - MARK.length, StandardCharsets.US_ASCII);
    }
}

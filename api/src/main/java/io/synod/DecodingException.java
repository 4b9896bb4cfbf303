// SPDX-License-Identifier: Apache-2.0
package io.synod;

import io.synod.failure.Reason;

/**
 * Thrown when a {@link Codec} cannot decode a command of the log. The cause is the codec's exception. The subscription
 * stays at that command. To skip such commands, use {@link Codec#handler(java.util.function.Consumer,
 * java.util.function.Consumer)}.
 */
public final class DecodingException extends SynodException
{
    private static final long serialVersionUID = 1;

    private final long sequence;
    private final byte[] command;

    /**
     * Creates an exception for one command.
     *
     * @param sequence the command's sequence.
     * @param command  the command's bytes, which are copied.
     * @param cause    what the codec threw.
     */
    public DecodingException(final long sequence, final byte[] command, final Throwable cause)
    {
        super(Reason.UNDECODABLE, "command " + sequence + " (" + command.length + " bytes) cannot be decoded. Fix " +
            "the codec, or continue after it with codec.handler(onMessage, onFailure). Cause: " + cause, cause);
        this.sequence = sequence;
        this.command = command.clone();
    }

    /** Returns the sequence of the command that cannot be decoded. */
    public long sequence()
    {
        return sequence;
    }

    /** Returns a copy of the command's bytes, for example to store them for later analysis. */
    public byte[] command()
    {
        return command.clone();
    }
}

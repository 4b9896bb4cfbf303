// SPDX-License-Identifier: Apache-2.0
package io.synod;

import org.agrona.DirectBuffer;

import io.synod.support.SubjectBuffer;

/** Receives the commands of the log, in order. */
@FunctionalInterface
public interface CommandHandler
{
    /**
     * Called with the next command.
     *
     * @param sequence  the command's position in the log. It is one more than the previous command's, unless a filtered
     *                  view such as {@code MachineLog} has skipped commands.
     * @param timeNs    replicated time in nanoseconds since the Unix epoch. It is the same on every member, and never
     *                  decreases.
     * @param sessionId the session of the client that appended the command.
     * @param buffer    contains the command and ends with it; valid only during the call.
     * @param offset    where the command starts in the buffer.
     * @param length    the length of the command; may be 0.
     */
    void onCommand(long sequence, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length);

    /**
     * Returns the subject of the command that a handler is being called with. It does not allocate.
     *
     * @param buffer the buffer that {@link #onCommand} has got.
     * @return the subject's UTF-8 bytes, valid only during the call. The capacity is 0 if there is no subject.
     */
    static DirectBuffer subjectOf(final DirectBuffer buffer)
    {
        return SubjectBuffer.subjectOf(buffer);
    }
}

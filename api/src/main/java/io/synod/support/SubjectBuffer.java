// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The buffer in which a handler gets a command that has a subject. The subject thus reaches the application through
 * every handler that passes the buffer on, including those written before there were subjects.
 */
public final class SubjectBuffer extends UnsafeBuffer
{
    private static final DirectBuffer NONE = new UnsafeBuffer(new byte[0]);

    private final UnsafeBuffer subject = new UnsafeBuffer(0, 0);

    public SubjectBuffer()
    {
        super(0, 0);
    }

    /** Returns the subject that comes with a handler's buffer; an empty buffer if there is none. */
    public static DirectBuffer subjectOf(final DirectBuffer buffer)
    {
        return buffer instanceof SubjectBuffer command ? command.subject : NONE;
    }

    /** Shows the bytes of {@code source} before {@code end}, and takes the bytes after them as the subject. */
    public void show(final DirectBuffer source, final int end, final int subjectLength)
    {
        wrap(source, 0, end);
        subject.wrap(source, end, subjectLength);
    }

    /** Empties both views, so that a handler that has kept one fails instead of reading another command. */
    public void hide()
    {
        wrap(0, 0);
        subject.wrap(0, 0);
    }
}

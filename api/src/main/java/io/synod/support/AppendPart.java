// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/**
 * One command of an append, with its condition. Nobody changes the arrays.
 *
 * @param subject      the subject in UTF-8; empty if there is none.
 * @param unlessAfter  the sequence of the condition, or {@link #UNCONDITIONAL}.
 * @param isAnySubject whether every later command conflicts, and not only one with this subject.
 * @param timeNs       the time of the command with the condition's sequence; 0 if it is not known.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record AppendPart(byte[] subject, byte[] command, long unlessAfter, boolean isAnySubject, long timeNs)
{
    public static final long UNCONDITIONAL = -1;

    /** Whether the command has neither a subject nor a condition. */
    public boolean isPlain()
    {
        return subject.length == 0 && unlessAfter == UNCONDITIONAL;
    }

    /** Throws if a sequence cannot be that of a condition. */
    public static long checkSequence(final long sequence)
    {
        if (sequence < 0)
        {
            throw new IllegalArgumentException("sequence=" + sequence + " must not be negative: pass the last " +
                "sequence that you have read, or 0 if you have read nothing");
        }
        return sequence;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** Numbers in queries to a state machine, and in the answers. */
@Internal
public final class MachineReplies
{
    /** The longest answer, in bytes. */
    public static final int MAX_LENGTH = 1 << 20;

    /** The longest answer that is sent in one frame, and the longest part of a longer one. */
    public static final int MAX_PART_LENGTH = 16 << 10;

    /** The first version of the client schema whose speakers take answers in parts. */
    public static final int PARTS_SINCE_VERSION = 2;

    /** In a query: the state must have all that was decided when it is asked. Only a leader answers. */
    public static final long LATEST = -1;

    /** In an answer: the member hosts no state machine. */
    public static final long NO_MACHINE = -1;

    /** In an answer: the machine threw an exception. */
    public static final long FAILED = -2;

    /** In an answer: it was long, and too many others wait for this client. It may ask again now. */
    public static final long AGAIN = -3;

    private MachineReplies()
    {
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

/**
 * Receives samples of other members' state machines. A sample has the digests of the whole state after one slot.
 * <p>
 * In a buffer, a sample consists of longs in native byte order: the four fields, and a key and a digest for each part.
 */
@FunctionalInterface
public interface SampleInbox
{
    /** Greatest number of parts in one message. A sample with more parts takes several messages. */
    int MAX_PARTS = 32;

    /** Identifies the sender's state. It changes with each restart and each restore, and is never 0. */
    int STATE_ID_OFFSET = 0;
    int SLOT_OFFSET = 8;
    /** The last command that the state includes. */
    int SEQUENCE_OFFSET = 16;
    /** 1 if the sender wants the receiver's samples. */
    int WANTS_ANSWER_OFFSET = 24;
    int PARTS_OFFSET = 32;
    int PART_LENGTH = 16;
    int MAX_LENGTH = PARTS_OFFSET + MAX_PARTS * PART_LENGTH;

    /** Called with a validated sample, which starts at index 0 and is valid only during the call. */
    void onSample(int from, DirectBuffer sample, int length);
}

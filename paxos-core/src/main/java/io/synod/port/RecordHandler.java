// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

/** Takes the records of a journal at a start: one call for each record, in the order in which they were appended. */
public interface RecordHandler
{
    /**
     * An accept or re-accept at a ballot. {@code chainFrom} is the first slot of the stream it came in, {@code fence}
     * the last recovered slot of that ballot.
     */
    void onAcceptRecord(long ballot, long slot, long chainFrom, long fence);

    /** An entry that a peer knew to be decided, with the ballot at which that peer had accepted it. */
    void onDecidedEntryRecord(long ballot, long slot);

    /** A promise. */
    void onPromiseRecord(long ballot);

    /** A decided mark. */
    void onDecidedMarkRecord(long decidedThrough);

    /** The first record that is left: the records before it, which were removed, had led to this state. */
    void onStateRecord(AcceptorState state);

    /** A snapshot from a peer, with the greatest ballot and the last slot of the entries that it stands for. */
    void onSnapshotRecord(long ballot, long slot);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

/** Receives a journal's records during replay at startup, one call per record, in append order. */
public interface RecordHandler
{
    /** An accept or re-accept. {@code chainFrom} and {@code recoveryEnd} are as in {@link Outbox#sendAccept}. */
    void onAcceptRecord(long ballot, long slot, long chainFrom, long recoveryEnd);

    /** An entry that a peer knew to be decided, with the ballot at which that peer had accepted it. */
    void onDecidedEntryRecord(long ballot, long slot);

    void onPromiseRecord(long ballot);

    void onDecidedMarkRecord(long decidedThrough);

    /** The first record of a truncated journal: the state that the deleted records had produced. */
    void onStateRecord(AcceptorState state);

    /** A snapshot from a peer. It replaces the entries through {@code slot}, whose highest ballot is {@code ballot}. */
    void onSnapshotRecord(long ballot, long slot);
}

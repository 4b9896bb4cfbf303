// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.util.Map;

import io.synod.journal.RecordDescriptor;
import io.synod.protocol.EntryKind;

/** Names for the kinds of records and entries. */
final class JournalNames
{
    private static final Map<Byte, String> RECORD_KINDS = Map.of(
        RecordDescriptor.ACCEPT, "accept",
        RecordDescriptor.RE_ACCEPT, "re-accept",
        RecordDescriptor.DECIDED_ENTRY, "decided-entry",
        RecordDescriptor.PROMISE, "promise",
        RecordDescriptor.DECIDED_MARK, "decided-mark",
        RecordDescriptor.PADDING, "padding");

    private static final Map<Byte, String> ENTRY_KINDS = Map.of(
        EntryKind.BATCH, "batch",
        EntryKind.NO_OP, "no-op",
        EntryKind.SESSION_OPEN, "session-open",
        EntryKind.SESSION_CLOSE, "session-close",
        EntryKind.MEMBERSHIP, "membership",
        EntryKind.SUBSCRIPTION, "subscription",
        EntryKind.RESTORED, "restored",
        EntryKind.VERSION, "version",
        EntryKind.REJECTION, "rejection");

    private JournalNames()
    {
    }

    static String recordKind(final byte kind)
    {
        return RECORD_KINDS.getOrDefault(kind, "kind-" + kind);
    }

    static String entryKind(final byte kind)
    {
        return ENTRY_KINDS.getOrDefault(kind, "kind-" + kind);
    }

    static boolean hasEntry(final byte kind)
    {
        return isAccepted(kind) || kind == RecordDescriptor.DECIDED_ENTRY;
    }

    /** Whether the record means that the entry was accepted at its ballot, which implies a promise. */
    static boolean isAccepted(final byte kind)
    {
        return kind == RecordDescriptor.ACCEPT || kind == RecordDescriptor.RE_ACCEPT;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;

/** Receives the records and unreadable ranges that a {@link JournalInspection} finds, in journal order. */
@Internal
public interface InspectionHandler
{
    /** Called for each record, including padding. The record is valid only during the call. Returns false to stop. */
    boolean onRecord(InspectedRecord record);

    /** Called for each unreadable range that is followed by a valid record. Returns false to stop. */
    boolean onGap(long position, long limit);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import io.synod.journal.InspectedRecord;

/** Prints the records of a journal. */
interface RecordPrinter
{
    void onRecord(InspectedRecord record);

    /** Prints a range in which no record can be read. */
    void onGap(long position, long limit);
}

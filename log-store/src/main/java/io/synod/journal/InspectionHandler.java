// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;

/** Takes everything that an inspection finds in a journal, in the order in which it was appended. */
@Internal
public interface InspectionHandler
{
    /** Takes a record, also one that is only padding. It is valid only during the call. */
    boolean onRecord(InspectedRecord record);

    /** Takes a range without readable records that is followed by a record. */
    boolean onGap(long position, long limit);
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/**
 * One response to a request for changes, with the store's current {@code revision}. The next page starts at the change
 * with index {@code nextPart} in revision {@code nextRevision}. If all changes have been scanned, {@code nextRevision}
 * is greater than {@code revision}.
 */
record ChangesPage(long revision, List<Change> changes, long nextRevision, int nextPart)
{
    private static final int MIN_LENGTH = 8;

    static ChangesPage read(final long revision, final MessageReader in)
    {
        in.readLong();
        return new ChangesPage(revision, in.readList(MIN_LENGTH, Change::read), in.readLong(), in.readInt());
    }
}

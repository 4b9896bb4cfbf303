// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/**
 * A page of changes, and the store's revision. {@code nextRevision} and {@code nextPart} (an index within that
 * revision) locate the first change not yet scanned; if there is none, {@code nextRevision} is greater than {@code
 * revision}.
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

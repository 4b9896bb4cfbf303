// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.List;

/** Receives the changes of a {@link Watch}. */
@FunctionalInterface
public interface WatchListener
{
    /**
     * Called with the changes of one revision, in order of the revisions, by one thread at a time. It may block:
     * further changes then wait, and other watches continue.
     * <p>
     * If it throws, even an error, the exception is printed and the watch ends: a listener that has missed a change
     * must not get the next one.
     *
     * @param changes at least one, in the order in which they were made.
     */
    void onChanges(List<Change> changes);

    /**
     * Whether {@link #onChanges} accepts the changes of several revisions in one call, which lets a slow watch catch up
     * faster. Must always return the same value.
     */
    default boolean takesManyRevisions()
    {
        return false;
    }

    /**
     * Called if the watch terminates on an error, but not if it is closed. By default, this logs an error.
     *
     * @param why what {@link #onChanges} threw, or a {@link StoreException} with {@link Refusal#COMPACTED} if the store
     *            no longer has the changes that the watch needs. In that case read the keys again, and watch from the
     *            revision after that read.
     */
    default void onEnd(final Throwable why)
    {
        System.getLogger("io.synod").log(System.Logger.Level.ERROR, "a watch has ended, and its listener gets no " +
            "more changes: read the keys again, and start a new watch. The cause is " + why);
    }
}

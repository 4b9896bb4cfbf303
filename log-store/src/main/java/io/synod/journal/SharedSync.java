// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/** One journal's registration and state in the shared {@link WriteAhead} file. Used only by the syncer thread. */
final class SharedSync
{
    final int group;
    final long incarnationDigest;
    final Syncer syncer;
    final WriteAhead file;
    final Runnable onDurable;

    /** The write-ahead frame that is being built contains this journal's records up to this position. */
    long stagedLimit;

    /** Whether the next checkpoint that begins will sync this journal. */
    boolean isListed;

    SharedSync(
        final int group,
        final long incarnationDigest,
        final Syncer syncer,
        final WriteAhead file,
        final Runnable onDurable)
    {
        this.group = group;
        this.incarnationDigest = incarnationDigest;
        this.syncer = syncer;
        this.file = file;
        this.onDurable = onDurable;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

/** The part of a journal in the {@link WriteAhead} file. For the syncer's thread. */
final class SharedForce
{
    final int group;
    final long incarnationDigest;
    final Syncer syncer;
    final WriteAhead file;
    final Runnable onDurable;

    /** The journal's position up to which the frame that is being built has its records. */
    long stagedLimit;

    /** Whether the next checkpoint that begins will force this journal. */
    boolean isListed;

    SharedForce(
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

// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.synod.replica.Replica;
import io.synod.snapshot.SnapshotStore;

/** The dependencies that the parts of a {@link RetentionManager} share. */
abstract class RetentionPart
{
    final Replica replica;
    final TruncatableLog log;
    /** Null if the member has no state machine. */
    final SnapshotSource machine;
    final SnapshotStore store;
    final SnapshotMailbox mailbox;
    final Executor writer;
    final Consumer<Throwable> reports;

    RetentionPart(final RetentionManager.Parts parts)
    {
        replica = parts.replica();
        log = parts.log();
        machine = parts.machine();
        store = parts.store();
        mailbox = parts.mailbox();
        writer = parts.writer();
        reports = parts.reports();
    }
}

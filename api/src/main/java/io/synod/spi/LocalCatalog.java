// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.synod.LogDescription;
import io.synod.LogInfo;
import io.synod.LogOptions;

/** A member's copy of the catalog, for gateways that answer from memory. The copy may lag. No method blocks. */
public interface LocalCatalog
{
    /** Returns the revision of the copy. It goes back while the member's replica of the catalog is reopened. */
    long revision();

    /** Asks the catalog's leader which revision includes every change that completed before this call. */
    CompletableFuture<Long> latestRevision();

    /** Returns the ballot of the catalog's leader, or 0 if this member knows of none. */
    long leaderBallot();

    /** Lists the logs whose names start with a prefix, in the order of the names. */
    List<LogInfo> list(String prefix);

    Optional<LogInfo> log(int logId);

    /** Returns the options of a log, at less cost than {@link #log}. */
    Optional<LogOptions> options(int logId);

    /** Returns the member that should lead a log; empty if the copy lacks the log. */
    Optional<Integer> wantedLeader(int logId);

    /** Asks the replicas of these logs for their state, which wakes idle logs. Omits logs that the copy lacks. */
    CompletableFuture<List<LogDescription>> describe(List<Integer> logIds);
}

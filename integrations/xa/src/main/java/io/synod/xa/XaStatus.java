// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.time.Instant;
import java.util.List;

/**
 * What a process knows about its application's transactions, as returned by {@link SynodXa#status}.
 *
 * @param process            the current name of this process. It changes when the lease is lost.
 * @param isRegistered       whether this process holds its lease. Without it, two-phase commits roll back.
 * @param commits            the decisions to commit that this process has logged.
 * @param refusals           its transactions that rolled back because no decision could be logged.
 * @param recoveredCommits   the branches that its recovery has committed.
 * @param recoveredRollbacks the branches that its recovery has rolled back.
 * @param unreachable the resources that its recovery cannot reach. They may have branches that are missing from {@code
 *     inDoubt}.
 * @param inDoubt            the branches of all processes that need attention, oldest first.
 */
public record XaStatus(
    String process,
    boolean isRegistered,
    long commits,
    long refusals,
    long recoveredCommits,
    long recoveredRollbacks,
    List<String> unreachable,
    List<InDoubt> inDoubt)
{
    /**
     * A branch that is not finished, or has a heuristic outcome.
     *
     * @param id       the id for {@code synod xa resolve}.
     * @param resource the name of its database.
     * @param verdict  "commit", "rollback" or "unknown".
     * @param reason   "committing", "unclaimed", "unreachable", "attached", "failed", "restored", "foreign" or
     *                 "heuristic"; {@code synod xa --help} explains them.
     * @param since    when its transaction was decided, or when recovery first found the branch.
     * @param detail   the database's error; may be empty.
     */
    public record InDoubt(String id, String resource, String verdict, String reason, Instant since, String detail)
    {
    }
}

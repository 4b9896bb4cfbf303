// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.synod.journal.SharedVotes;
import io.synod.protocol.Ballot;
import io.synod.protocol.ConfigException;
import io.synod.protocol.HistoryFault;
import io.synod.protocol.Votes;
import io.synod.role.KnownVotes;

/**
 * What the file {@code node} remembers of one log's journal, so that an earlier copy of that journal is noticed. It
 * also has the votes that the log's other members have cast. Thread-safe, but only the replica changes the votes.
 */
public final class RecordedJournal
{
    static final int MAIN_LOG = 0;

    private static final int TRUSTED = 0;
    private static final int OUTDATED = 1;
    private static final int DIVERGED = 2;

    final long digest;

    private final int logId;
    private final Path directory;
    private final Runnable onUrgentChange;
    private final SharedVotes votes = new SharedVotes();
    private volatile int life;
    private volatile int verdict;

    /** {@code directory} is the node's. */
    RecordedJournal(final NodeFile.Journal stored, final Path directory, final Runnable onUrgentChange)
    {
        this.directory = directory;
        this.onUrgentChange = onUrgentChange;
        logId = stored.logId();
        digest = stored.digest();
        life = stored.life();
        verdict = stored.verdict();
        stored.voters().forEach(voter -> votes.of(voter.id(), voter.digest()).add(voter.votes()));
    }

    /** Records that the journal was opened again. Throws if it must not be used. */
    void onOpened(final int newLife)
    {
        if (verdict != TRUSTED)
        {
            final String cause = "an earlier start found that, and logged the details";
            throw refuse(verdict == OUTDATED ? HistoryFault.outdated(cause) : HistoryFault.diverged(cause));
        }
        if (newLife <= life)
        {
            throw refuse(HistoryFault.outdated("the file 'node' shows that it had been started " + life +
                " times, but it has counted " + (newLife - 1)));
        }
        life = newLife;
        if (newLife > 1)
        {
            onUrgentChange.run();
        }
    }

    public KnownVotes votes()
    {
        return votes;
    }

    /**
     * Makes every later start fail too, so that the journal cannot try peers that know less. Returns the exception to
     * throw: a {@link ConfigException} for the main log, and otherwise a {@link HistoryFault}.
     */
    public RuntimeException refuse(final HistoryFault fault)
    {
        verdict = fault.isOutdated() ? OUTDATED : DIVERGED;
        onUrgentChange.run();
        final String outdated = "journal has gone back to an earlier state: " + fault.getMessage();
        final String diverged = "journal has decided other commands than the cluster: " + fault.getMessage();
        if (logId != MAIN_LOG)
        {
            return fault.isOutdated() ? HistoryFault.outdated("its " + outdated) :
                HistoryFault.diverged("its " + diverged + ". It may have their only copy: stop the member, " +
                "move logs/" + logId + " to a safe place, and start the member again");
        }
        return new ConfigException("dataDirectory: in " + directory + ", the " + (fault.isOutdated() ?
            outdated + ". It may have forgotten votes and acknowledged commands, so it must not take part again" :
            diverged + ". A member has probably voted with an outdated journal. Keep this directory, which may have " +
            "the only copy of acknowledged commands") +
            ". Start the member with an empty directory, and run 'synod member replace'. If most members are " +
            "affected, see docs/operating/recovery.md");
    }

    NodeFile.Journal toStored()
    {
        final List<NodeFile.Voter> voters = new ArrayList<>();
        for (int id = 0; id <= Ballot.MAX_MEMBER_ID; id++)
        {
            final Votes known = votes.find(id);
            if (known != null)
            {
                voters.add(new NodeFile.Voter(id, known.digest(), known.copy()));
            }
        }
        return new NodeFile.Journal(logId, digest, life, verdict, voters);
    }
}

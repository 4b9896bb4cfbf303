// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.protocol.MemberSet;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.Quorum;

/**
 * The file {@code membership}: the current membership, if it has changed since the cluster was formed. The journal has
 * it too, but a member must know its peers before it replays the journal. It is a text file:
 *
 * <pre>
 *   synod-membership 1
 *   formation 5d2c01f2
 *   epoch 4 slot 93 quorums 2 2
 *   0 91f0c2ba0e44d601 voter own 10.0.0.1:20110
 *   1 5ac6e10f3b77d920 next-voter own 10.0.0.2:20110
 *   3 03ee5d1f7a90b2c4 learner 8 10.0.0.4:20110
 *   crc 5e1f09aa
 * </pre>
 * A next voter is a learner that becomes a voter once it has caught up. The word after the role is the priority that an
 * operator set; {@code own} means that the member's own option applies.
 */
public record MembershipFile(Path directory)
{
    private static final String NAME = "membership";
    private static final String VOTER = "voter";
    private static final String NEXT_VOTER = "next-voter";
    private static final String HEAD = "synod-membership 1";

    /** Returns null if the initial membership is still in effect. */
    public KnownMembers read()
    {
        final List<String> lines = MembersFile.readLines(directory.resolve(NAME), HEAD, 3);
        return lines == null ? null : parse(lines);
    }

    private static KnownMembers parse(final List<String> lines)
    {
        final long formation = Long.parseUnsignedLong(lines.get(0).substring("formation ".length()), 16);
        final String[] numbers = lines.get(1).split(" ", -1);
        final MemberTable table = new MemberTable();
        for (final String line : lines.subList(2, lines.size()))
        {
            final String[] words = line.split(" ", 5);
            final int id = Integer.parseInt(words[0]);
            table.set(id, Long.parseUnsignedLong(words[1], 16), words[4]);
            table.prioritize(id, "own".equals(words[3]) ? MembershipDescriptor.OWN_PRIORITY :
                Integer.parseInt(words[3]));
            if (VOTER.equals(words[2]))
            {
                table.vote(id);
            }
            else
            {
                table.learn(id, NEXT_VOTER.equals(words[2]));
            }
        }
        final Quorum quorum = new Quorum(
            MemberSet.size(table.voters()), Integer.parseInt(numbers[5]), Integer.parseInt(numbers[6]));
        return new KnownMembers(
            table.describe(Integer.parseInt(numbers[1]), quorum), Long.parseLong(numbers[3]), formation);
    }

    /** Writes the file, or throws. Used at a member's first startup, which cannot continue without the file. */
    public void write(final KnownMembers members)
    {
        MembersFile.store(directory, NAME, textOf(members));
    }

    /**
     * Writes the file, and returns the error, or null on success. A running member uses this and retries later. The old
     * file is good enough meanwhile, because the log has the membership too.
     */
    IOException tryWrite(final KnownMembers members)
    {
        try
        {
            ChecksummedText.store(directory, NAME, textOf(members));
            return null;
        }
        catch (final IOException refused)
        {
            return refused;
        }
    }

    private static StringBuilder textOf(final KnownMembers members)
    {
        final DirectBuffer description = members.description();
        final MemberTable table = MemberTable.of(description);
        final StringBuilder text = new StringBuilder(HEAD).append("\nformation ")
            .append(Long.toHexString(members.formation()))
            .append("\nepoch ").append(MembershipDescriptor.epoch(description, 0))
            .append(" slot ").append(members.fromSlot())
            .append(" quorums ").append(MembershipDescriptor.phase1(description, 0))
            .append(' ').append(MembershipDescriptor.phase2(description, 0)).append('\n');
        final long all = table.members();
        for (int id = MemberSet.first(all); id != MemberSet.NOBODY; id = MemberSet.next(all, id))
        {
            final int priority = table.priority(id);
            text.append(id).append(' ')
                .append(String.format("%016x", table.digest(id))).append(' ')
                .append(roleOf(id, table)).append(' ')
                .append(priority == MembershipDescriptor.OWN_PRIORITY ? "own" : Integer.toString(priority)).append(' ')
                .append(table.address(id)).append('\n');
        }
        return text;
    }

    private static String roleOf(final int id, final MemberTable table)
    {
        return table.isVoter(id) ? VOTER : MemberSet.contains(table.nextVoters(), id) ? NEXT_VOTER : "learner";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.synod.clock.UncheckedTime;
import io.synod.member.membership.ChecksummedText;
import io.synod.member.membership.MembersFile;
import io.synod.oldformats.OldNodeFile;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Votes;

/**
 * The contents of the file {@code node}. It is a text file with hexadecimal numbers:
 *
 * <pre>
 *   synod-node 1
 *   self 91f0c2ba0e44d601 3c5d2c01f2      this directory's digest and latest mark
 *   starts 17e0a44b1 2e5d2c01f2           see {@link StartHistory}
 *   level 5 1c                            the level's floor, and the journal's life in which it was stored
 *   doubt 0 0 0                           see {@link UncheckedTime}
 *   witnesses 0                           the set of members that have seen a later mark
 *   journal 0 0 0 7 5be1 3 0 ...          see {@link Journal}
 *   peer 1 03ee5d1f7a90b2c4 3b00c4e1aa 7 10000002f
 *                                         a peer's id, digest, latest mark, last version and {@link DataVolume}
 *   crc 5e1f09aa
 * </pre>
 *
 * New information goes at the end of a line other than {@code starts}, and is 0 where it is missing. The lines of
 * journals precede those of peers, and begin with three zeros that mean nothing.
 */
record NodeFile(
    long digest, StartHistory history, int level, int life, Unchecked unchecked, long witnesses, List<Journal> journals,
    List<Peer> peers)
{
    private static final String NAME = "node";
    private static final String HEAD = "synod-node 1";
    private static final int FIXED_LINES = 5;
    private static final int RADIX = 16;

    record Unchecked(long throughNs, long endNs, long lagNs)
    {
    }

    record Peer(int id, long digest, long mark, int version, long volume)
    {
        private static Peer of(final long[] line)
        {
            return new Peer((int)line[0], line[1], line[2], (int)OldNodeFile.numberOrZero(line, 3),
                OldNodeFile.numberOrZero(line, 4));
        }
    }

    /** See {@link RecordedJournal}. Its line has these numbers in this order, and five for each voter. */
    record Journal(int logId, long digest, int life, int verdict, List<Voter> voters)
    {
        private static final int VOTERS_INDEX = 7;
        private static final int VOTER_LENGTH = 5;

        private static Journal of(final long[] line)
        {
            return new Journal((int)line[3], line[4], (int)line[5], (int)line[6],
                IntStream.iterate(VOTERS_INDEX, at -> at + VOTER_LENGTH <= line.length, at -> at + VOTER_LENGTH)
                .mapToObj(at -> new Voter(
                (int)line[at], line[at + 1], new Votes.Bound(line[at + 2], line[at + 3], line[at + 4]))).toList());
        }

        private long[] numbers()
        {
            return LongStream.concat(LongStream.of(0, 0, 0, logId, digest, life, verdict),
                voters.stream().flatMapToLong(voter -> LongStream.of(voter.id, voter.digest,
                voter.votes.promisedBallot(), voter.votes.chainBallot(), voter.votes.acceptedThrough()))).toArray();
        }
    }

    record Voter(int id, long digest, Votes.Bound votes)
    {
    }

    /** Returns empty contents if there is no file, or if it remains from another incarnation. Throws at damage. */
    static NodeFile read(final Path directory, final long digest)
    {
        final List<String> text = MembersFile.readLines(directory.resolve(NAME), HEAD, FIXED_LINES);
        final List<long[]> lines = text == null ? List.of() :
            text.stream().limit(FIXED_LINES).map(NodeFile::numbersOf).toList();
        if (lines.isEmpty() || lines.get(0)[0] != digest)
        {
            return new NodeFile(
                digest, StartHistory.EMPTY, 0, 0, new Unchecked(0, 0, 0), MemberSet.EMPTY, List.of(), List.of());
        }
        final long[] level = lines.get(2);
        final long[] unchecked = lines.get(3);
        return new NodeFile(digest, new StartHistory(lines.get(1), lines.get(0)[1]), (int)level[0], (int)level[1],
            new Unchecked(unchecked[0], unchecked[1], unchecked[2]), lines.get(4)[0],
            linesNamed(text, "journal").map(Journal::of).toList(), linesNamed(text, "peer").map(Peer::of).toList());
    }

    private static Stream<long[]> linesNamed(final List<String> text, final String name)
    {
        return text.stream().filter(line -> line.startsWith(name + ' ')).map(NodeFile::numbersOf);
    }

    private static long[] numbersOf(final String line)
    {
        return Arrays.stream(line.split(" ")).skip(1).mapToLong(word -> Long.parseUnsignedLong(word, RADIX)).toArray();
    }

    /** Replaces the file atomically and durably. */
    void write(final Path directory) throws IOException
    {
        final StringBuilder text = new StringBuilder(HEAD).append('\n');
        addLine(text, "self", digest, history.mark());
        addLine(text, "starts", history.starts());
        addLine(text, "level", level, life);
        addLine(text, "doubt", unchecked.throughNs, unchecked.endNs, unchecked.lagNs);
        addLine(text, "witnesses", witnesses);
        journals.forEach(journal -> addLine(text, "journal", journal.numbers()));
        peers.forEach(peer -> addLine(text, "peer", peer.id, peer.digest, peer.mark, peer.version, peer.volume));
        ChecksummedText.store(directory, NAME, text);
    }

    private static void addLine(final StringBuilder text, final String name, final long... numbers)
    {
        text.append(name);
        for (final long number : numbers)
        {
            text.append(' ').append(Long.toHexString(number));
        }
        text.append('\n');
    }
}

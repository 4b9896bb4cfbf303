// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.Replayed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The journal of a running member is truncated while it is inspected: old files are removed, or used again. */
class JournalInspectionTest
{
    private static final int SLOTS = 400;

    @TempDir
    private Path directory;

    private final List<Long> positions = new ArrayList<>();
    private MappedJournal journal;

    @BeforeEach
    void open()
    {
        journal = Journals.open(DiskStorage.open(directory));
        journal.replay(new Replayed(journal));
        Journals.append(journal, 1, SLOTS);
    }

    @AfterEach
    void close()
    {
        journal.close();
    }

    /** Truncates the journal when a scan has come to a position. */
    private InspectionHandler truncatingAt(final long position, final long throughSlot)
    {
        return new InspectionHandler()
        {
            @Override
            public boolean onRecord(final InspectedRecord record)
            {
                positions.add(record.position());
                if (record.position() >= position && journal.firstPosition() == 0)
                {
                    journal.truncate(throughSlot, Long.MAX_VALUE);
                    Journals.append(journal, SLOTS + 1, SLOTS + 100);
                    assertTrue(journal.firstPosition() > position);
                }
                return true;
            }

            @Override
            public boolean onGap(final long from, final long limit)
            {
                positions.add(from);
                return true;
            }
        };
    }

    private List<JournalDamage> damagesWhileTruncating(final long position)
    {
        try (JournalInspection inspection = JournalInspection.open(directory))
        {
            inspection.scan(truncatingAt(position, SLOTS / 2));
            assertEquals(positions.stream().sorted().distinct().toList(), positions, "each once");
            assertEquals(journal.firstPosition(), inspection.segments().get(0).position());
            return inspection.damages().stream().filter(damage -> damage.kind() != JournalDamage.Kind.TORN_TAIL)
                .toList();
        }
    }

    @Test
    void takesTruncatedFilesForNoDamage()
    {
        assertEquals(List.of(), damagesWhileTruncating(0));
    }

    @Test
    void goesOnBehindAFileThatItWasReading()
    {
        assertEquals(List.of(), damagesWhileTruncating(Journals.SEGMENT_LENGTH * 3 / 2));
    }

    @Test
    void stillFindsDamageInWhatIsKept() throws IOException
    {
        final long damaged = journal.tailPosition() - 2 * Journals.SEGMENT_LENGTH;
        final String file = SegmentDescriptor.nameOf(damaged & -Journals.SEGMENT_LENGTH);
        try (FileChannel channel = FileChannel.open(directory.resolve(file), StandardOpenOption.WRITE))
        {
            channel.write(ByteBuffer.allocate(1000), damaged & Journals.SEGMENT_LENGTH - 1);
        }
        final List<JournalDamage> damages = damagesWhileTruncating(0);
        assertTrue(damages.stream().anyMatch(damage -> damage.kind() == JournalDamage.Kind.MEMBER_LOST));
        assertTrue(damages.stream().allMatch(damage -> damage.file().equals(file)), damages.toString());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import io.synod.soak.cluster.Member;
import io.synod.soak.rig.Rig;

/**
 * Changes bytes in the newest entries of a running member, in the main log and in a named log. No workload may read
 * them, and the member must repair them without a restart.
 */
final class DamageRecords implements Procedure
{
    private static final int SEGMENT_HEADER_LENGTH = 64;
    private static final int HEADER_LENGTH = 112;
    private static final int KIND_OFFSET = 16;
    private static final int ACCEPT = 1;
    private static final int RECORDS = 5;

    private record Body(File file, int offset, int length)
    {
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.awaitNoMoves();
        final Member member = rig.anyMember();
        member.stop();
        member.start("--set", "scan.interval=1s", "--set", "scan.bytesPerSecond=32m");
        rig.awaitHealthy();

        final String log = DamageReplica.anyLog(rig);
        final List<Body> bodies = new ArrayList<>(newestBodies(member.disk().data()));
        bodies.addAll(newestBodies(member.disk().replica(rig.idOf(log))));
        // The replica thread does not verify what it has appended within the last 150 ms.
        rig.idle(1, 2);
        for (final Body body : bodies)
        {
            flip(body.file, body.offset + rig.random().nextInt(body.length));
        }
        rig.await(() ->
        {
            final String report = rig.cluster().synod("doctor").output();
            return report.matches("(?s).*member " + member.id() + " [^\\n]*has found damaged data[^\\n]*repaired.*") &&
                report.matches("(?s).*log " + log + ": damaged data[^\\n]*repaired.*") ?
                List.of() : List.of("doctor does not report both repairs: " + report);
        });
        rig.idle(2, 4);

        // A restart ends the alarm.
        member.stop();
        member.start();
    }

    /** The bodies of the last entries in the newest segment that has any. */
    private static List<Body> newestBodies(final Path replica) throws IOException
    {
        final File[] files = replica.resolve("journal").toFile().listFiles((parent, name) -> name.endsWith(".segment"));
        Arrays.sort(files, Comparator.reverseOrder());
        final List<Body> bodies = new ArrayList<>();
        for (int i = 0; i < files.length && bodies.isEmpty(); i++)
        {
            final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(files[i].toPath()));
            bytes.order(ByteOrder.LITTLE_ENDIAN);
            int at = SEGMENT_HEADER_LENGTH;
            while (bytes.limit() - at >= HEADER_LENGTH && bytes.getInt(at) >= HEADER_LENGTH)
            {
                final int length = bytes.getInt(at);
                if (bytes.get(at + KIND_OFFSET) == ACCEPT && length > HEADER_LENGTH)
                {
                    bodies.add(new Body(files[i], at + HEADER_LENGTH, length - HEADER_LENGTH));
                }
                at += (length + 7) & -8;
            }
        }
        return bodies.subList(Math.max(0, bodies.size() - RECORDS), bodies.size());
    }

    private static void flip(final File segment, final int offset) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(segment, "rw"))
        {
            file.seek(offset);
            final int found = file.read();
            file.seek(offset);
            file.write(found ^ 1);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import io.synod.bench.system.Member;

/**
 * A member in a separate process. It prints {@code RUNNING}, answers the input line {@code leads?} with {@code true} or
 * {@code false} and {@link #ALLOCATED} with a number, and shuts down cleanly when its input ends.
 */
public final class MemberMain
{
    /** Asks for the bytes that the member's threads have allocated so far. */
    public static final String ALLOCATED = "allocated?";

    private MemberMain()
    {
    }

    /**
     * Runs until standard input ends. Arguments: the file that {@link RunSpec#write} wrote, and the member's number,
     * from 0.
     *
     * @throws Exception whatever the contender's member throws.
     */
    public static void main(final String[] args) throws Exception
    {
        final RunSpec spec = RunSpec.read(Path.of(args[0]));
        final int memberId = Integer.parseInt(args[1]);
        try (Member member = spec.loadContender().startMember(spec.setup(), memberId);
            BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)))
        {
            System.out.println("RUNNING");
            for (String line = lines.readLine(); line != null; line = lines.readLine())
            {
                System.out.println(ALLOCATED.equals(line) ? Allocated.byAllOthers() : member.isLeader());
            }
        }
        // Some members leave threads behind that would keep the process.
        System.exit(0);
    }
}

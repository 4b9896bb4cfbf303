// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import io.synod.bench.system.Member;

/** The main class of a member process. It answers {@link #ALLOCATED} with a number, {@link #LEADS} with a boolean. */
public final class MemberMain
{
    /** Asks for the bytes that the member's threads have allocated so far. */
    public static final String ALLOCATED = "allocated?";
    public static final String LEADS = "leads?";

    private MemberMain()
    {
    }

    /** The arguments are the member's id and a {@link RunSpec}. */
    public static void main(final String[] args) throws Exception
    {
        final RunSpec spec = RunSpec.parse(args);
        try (Member member = spec.loadContender().startMember(spec.setup(), Integer.parseInt(args[0])))
        {
            Requests.serve(request -> ALLOCATED.equals(request) ? (Object)Allocated.byAllOthers() : member.isLeader());
        }
        // Some members leave threads behind that would keep the process alive.
        System.exit(0);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import io.synod.bench.system.Member;
import io.synod.bench.system.RestingIdle;

/** The main class of a member process. Its response to each request is whether it leads. */
public final class MemberMain
{
    /** Makes a {@link RestingIdle} sleep, until the next request. */
    public static final String REST = "rest";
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
            Requests.serve(request ->
            {
                RestingIdle.setResting(REST.equals(request));
                return member.isLeader();
            });
        }
        // Some members leave threads behind that would keep the process alive.
        System.exit(0);
    }
}

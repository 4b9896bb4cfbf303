// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import io.synod.codecs.peer.HelloEncoder;
import io.synod.protocol.Verify;

/**
 * Sends hello messages, by which members learn each other's incarnations (the identities of their data directories). A
 * member needs these to create its {@link PeerIdentity}. Does not allocate after construction. Not thread-safe.
 */
public final class HelloWriter
{
    private final HelloEncoder hello = new HelloEncoder();
    private final FrameHead head;

    /** The digest of the member's incarnation must not be 0. */
    public HelloWriter(final MemberIdentity own, final long ownDigest, final FrameSink sink)
    {
        FieldRules.require(ownDigest != 0, "ownDigest", ownDigest, "must not be 0");
        head = new FrameHead(own, ownDigest, sink);
    }

    /** Sends this member's incarnation and the known incarnations of other members; see {@link HelloInbox#onHello}. */
    public boolean sendHello(final int to, final boolean wantsAnswer, final long origin, final long[] digests)
    {
        Verify.that(digests.length == PeerIdentity.DIGESTS_LENGTH, "digests by member id");
        hello.wrap(head.buffer, FrameHead.BLOCK)
            .origin(origin)
            .flags().clear().wantsAnswer(wantsAnswer);
        final HelloEncoder.KnownEncoder known = hello.knownCount(countOf(digests));
        for (int memberId = 0; memberId < digests.length; memberId++)
        {
            if (digests[memberId] != 0)
            {
                known.next().memberId(memberId).digest(digests[memberId]);
            }
        }
        return head.to(to).send(HelloEncoder.TEMPLATE_ID, HelloEncoder.BLOCK_LENGTH, hello.limit());
    }

    private static int countOf(final long[] digests)
    {
        int count = 0;
        for (final long digest : digests)
        {
            count += digest != 0 ? 1 : 0;
        }
        return count;
    }
}

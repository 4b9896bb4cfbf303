// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.util.Arrays;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.HelloDecoder;

/**
 * Decodes the hello messages from which members learn each other's incarnations (the identities of their data
 * directories). It makes the same checks as {@link PeerAdapter}, but does not check the sender's incarnation.
 */
public final class HelloAdapter extends CountedFrames
{
    public static final int TEMPLATE_ID = HelloDecoder.TEMPLATE_ID;

    private static final int KNOWN_FLAGS = 0b1;

    private final HelloDecoder hello = new HelloDecoder();
    private final long[] known = new long[PeerIdentity.DIGESTS_LENGTH];
    private final AddressCheck addresses;
    private final long members;
    private final HelloInbox inbox;

    public HelloAdapter(final MemberIdentity own, final long members, final HelloInbox inbox)
    {
        PeerIdentity.requireMember(members, own.memberId());
        addresses = new AddressCheck(own, PeerFormats.HELLOS);
        this.members = members;
        this.inbox = inbox;
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = addresses.checkWithLayout(members, buffer, offset, length);
        return counted(refusal == FrameError.NONE ? read(addresses.layout()) : refusal);
    }

    private FrameError read(final FrameLayout frame)
    {
        hello.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (addresses.header.incarnationDigest() == 0)
        {
            return FrameError.DIGEST;
        }
        if (!frame.isNewer() && (hello.flags().getRaw() & ~KNOWN_FLAGS) != 0)
        {
            return FrameError.FLAGS;
        }
        final boolean wantsAnswer = hello.flags().wantsAnswer();
        final long origin = hello.origin();
        final FrameError members = readKnown();
        if (members == FrameError.NONE)
        {
            inbox.onHello(addresses.senderId(), addresses.header.incarnationDigest(), wantsAnswer, origin, known);
        }
        return members;
    }

    private FrameError readKnown()
    {
        Arrays.fill(known, 0);
        final HelloDecoder.KnownDecoder entries = hello.known();
        int leastId = 0;
        while (entries.hasNext())
        {
            entries.next();
            final int memberId = entries.memberId();
            if (!FieldRules.isMemberId(memberId) || memberId < leastId)
            {
                return FrameError.MEMBER;
            }
            if (entries.digest() == 0)
            {
                return FrameError.DIGEST;
            }
            known[memberId] = entries.digest();
            leastId = memberId + 1;
        }
        return FrameError.NONE;
    }
}

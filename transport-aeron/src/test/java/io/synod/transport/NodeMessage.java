// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

/** One of each message between nodes around the core, from member 1 to member 0; some in more than one shape. */
enum NodeMessage
{
    HELLO,
    HELLO_FULL,
    HELLO_STRANGER,
    STATE_DIGEST,
    STATE_DIGEST_FULL,
    STATE_DIGEST_EMPTY;

    static final long OWN_DIGEST = 0x1001;

    boolean send(final HelloWriter greeting, final DigestEncoder digest)
    {
        return switch (this)
        {
            case HELLO -> greeting.sendHello(Frames.RECEIVER, true, 77, known(0, 1, 63));
            case HELLO_FULL -> greeting.sendHello(Frames.RECEIVER, false, -1, all());
            case HELLO_STRANGER -> greeting.sendHello(Frames.RECEIVER, true, 0, known());
            case STATE_DIGEST -> digest.sendStateDigest(Frames.RECEIVER, 1002, all(), 3, 2);
            case STATE_DIGEST_FULL -> digest.sendStateDigest(Frames.RECEIVER, 64, all(), 0, 64);
            case STATE_DIGEST_EMPTY -> digest.sendStateDigest(Frames.RECEIVER, 0, all(), 64, 0);
        };
    }

    boolean isHello()
    {
        return this == HELLO || this == HELLO_FULL || this == HELLO_STRANGER;
    }

    byte[] frame()
    {
        final byte[][] sent = new byte[1][];
        final FrameSink sink = into(sent);
        send(new HelloWriter(Frames.SENDER_IDENTITY, OWN_DIGEST, sink),
            new DigestEncoder(Frames.identity(Frames.SENDER), sink));
        return sent[0];
    }

    static FrameSink into(final byte[][] sent)
    {
        return (to, head, headLength, body, bodyOffset, bodyLength) ->
        {
            sent[0] = new byte[headLength + bodyLength];
            head.getBytes(0, sent[0], 0, headLength);
            body.getBytes(bodyOffset, sent[0], headLength, bodyLength);
            return true;
        };
    }

    static long[] known(final int... memberIds)
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        for (final int memberId : memberIds)
        {
            digests[memberId] = 0x1000L + memberId;
        }
        return digests;
    }

    static long[] all()
    {
        final long[] digests = new long[PeerIdentity.DIGESTS_LENGTH];
        for (int i = 0; i < digests.length; i++)
        {
            digests[i] = -1L - i;
        }
        return digests;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AskStatusDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.ConnectDecoder;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameFormat;
import io.synod.transport.FrameLayout;
import io.synod.transport.IntegrityCheck;

/** Checks everything in a client frame except the message's fields: integrity, addresses and layout. */
final class ClientFrameCheck
{
    private static final int ANY_MEMBER = -1;
    private static final long ANY_CONNECTION = 0;

    private final ClientHeaderDecoder header = new ClientHeaderDecoder();
    private final ClientIdentity identity;
    private final IntegrityCheck integrity;
    private final int memberId;
    private final long connectionId;

    private ClientFrameCheck(
        final ClientIdentity identity, final FrameFormat format, final int memberId, final long connectionId)
    {
        this.identity = identity;
        this.memberId = memberId;
        this.connectionId = connectionId;
        integrity = new IntegrityCheck(format);
    }

    /** Creates a member's check, which accepts frames for that member from any connection. */
    static ClientFrameCheck atMember(final ClientIdentity identity, final int memberId, final FrameFormat format)
    {
        ClientIdentity.requireMemberId(memberId);
        return new ClientFrameCheck(identity, format, memberId, ANY_CONNECTION);
    }

    /** Creates a client's check, which accepts frames for its connection from any member. */
    static ClientFrameCheck atClient(final ClientIdentity identity, final long connectionId, final FrameFormat format)
    {
        ClientIdentity.requireConnectionId(connectionId);
        return new ClientFrameCheck(identity, format, ANY_MEMBER, connectionId);
    }

    /** The member id in the last checked frame: the recipient of a request, or the sender of a response. */
    int memberId()
    {
        return header.memberId();
    }

    /** The connection of the frame checked last; not 0. */
    long connectionId()
    {
        return header.connectionId();
    }

    FrameLayout layout()
    {
        return integrity.layout();
    }

    /**
     * Checks a frame in the order of the {@link FrameError} constants, except that the connection id and the
     * version are checked right after the other address fields.
     */
    FrameError check(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError integrityError = integrity.check(buffer, offset, length);
        if (integrityError != FrameError.NONE)
        {
            return integrityError;
        }
        header.wrap(buffer, offset);
        if (header.clusterId() != identity.clusterId())
        {
            return FrameError.FOREIGN_CLUSTER;
        }
        if (header.groupId() != identity.groupId())
        {
            return FrameError.FOREIGN_GROUP;
        }
        if (memberId != ANY_MEMBER && header.memberId() != memberId)
        {
            return FrameError.MISROUTED;
        }
        if (!FieldRules.isMemberId(header.memberId()))
        {
            return FrameError.UNKNOWN_SENDER;
        }
        final boolean isKnown = connectionId == ANY_CONNECTION || header.connectionId() == connectionId;
        if (!isKnown || header.connectionId() == 0)
        {
            return FrameError.CONNECTION;
        }
        return header.version() >= ClientVersions.OLDEST || isNeededForRefusal(header.templateId()) ?
            layout().check() : FrameError.OUTDATED_CLIENT_SCHEMA;
    }

    /** An outdated client may connect, to be refused, and may ask for the status, whose alarm explains the refusal. */
    private static boolean isNeededForRefusal(final int templateId)
    {
        return templateId == ConnectDecoder.TEMPLATE_ID || templateId == AskStatusDecoder.TEMPLATE_ID;
    }
}

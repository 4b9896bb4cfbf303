// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.synod.kafka.oldformats.OldGroups;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/** The stored form of a group. Later releases may append fields, which this release ignores. */
final class GroupFormat
{
    private static final int FORMAT = 1;

    private GroupFormat()
    {
    }

    static byte[] encode(final Group group)
    {
        final Group.Generation generation = group.generation();
        return new FieldWriter().writeByte(FORMAT).writeText(group.id)
            .writeAll(group.topics(), GroupFormat::writeText).writeAll(group.roster.all(), GroupFormat::write)
            .writeByte(group.state().ordinal()).writeText(group.protocolType())
            .writeInt(generation.number()).writeText(generation.protocol()).writeText(generation.leader())
            .writeAll(group.roster.all(), (member, out) -> out.writeLong(member.stamp))
            .writeLong(group.storedIdleNs()).toBytes();
    }

    private static void writeText(final String text, final FieldWriter out)
    {
        out.writeText(text);
    }

    private static void write(final Member member, final FieldWriter out)
    {
        final Profile profile = member.profile();
        out.writeText(member.id).writeAll(profile.protocols().entrySet(),
            (protocol, to) -> to.writeText(protocol.getKey()).writeBytes(protocol.getValue()));
        out.writeBoolean(profile.instanceId() != null);
        if (profile.instanceId() != null)
        {
            out.writeText(profile.instanceId());
        }
        out.writeText(profile.clientId()).writeText(profile.host()).writeInt(profile.sessionTimeoutMs())
            .writeInt(profile.rebalanceTimeoutMs()).writeAll(profile.topics(), GroupFormat::writeText)
            .writeBytes(member.assignment);
    }

    /** Reads a group, and restarts the session timeouts of its members. */
    static Group decode(final byte[] bytes, final long nowNs)
    {
        final FieldReader in = new FieldReader(bytes);
        FieldReader.require(in.readByte() == FORMAT, "a later release has stored this Kafka group: upgrade the member");
        final Group group = new Group(in.readText());
        in.readAll(FieldReader::readText).forEach(group::addTopic);
        in.readAll(from -> readMember(from, nowNs)).forEach(group.roster::add);
        group.restore(in.readOneOf(List.of(Group.State.values())), in.readText(),
            new Group.Generation(in.readInt(), in.readText(), in.readText()), nowNs);
        final Iterator<Member> members = group.roster.all().iterator();
        OldGroups.readStamps(in).forEach(stamp -> members.next().stamp = stamp);
        group.storeIdleNs(OldGroups.readIdleNs(in));
        return group;
    }

    private static Member readMember(final FieldReader in, final long nowNs)
    {
        final String id = in.readText();
        final Map<String, byte[]> protocols = new LinkedHashMap<>();
        in.readAll(from -> Map.entry(from.readText(), from.readBytes()))
            .forEach(protocol -> protocols.put(protocol.getKey(), protocol.getValue()));
        final Member member = new Member(id, new Profile(in.readBoolean() ? in.readText() : null, in.readText(),
            in.readText(), in.readInt(), in.readInt(), protocols, in.readAll(FieldReader::readText)), nowNs);
        member.assignment = in.readBytes();
        return member;
    }
}

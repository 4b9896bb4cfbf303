// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.FieldWriter;

/** The stored form of a group. Later releases may append fields, which this one ignores. */
final class GroupFormat
{
    private static final int FORMAT = 1;

    private GroupFormat()
    {
    }

    static byte[] encode(final Group group)
    {
        final Group.Generation generation = group.generation();
        return new FieldWriter().putByte(FORMAT).putText(group.id)
            .putAll(group.topics(), GroupFormat::writeText).putAll(group.roster.all(), GroupFormat::write)
            .putByte(group.state().ordinal()).putText(group.protocolType())
            .putInt(generation.number()).putText(generation.protocol()).putText(generation.leader()).toBytes();
    }

    private static void writeText(final String text, final FieldWriter out)
    {
        out.putText(text);
    }

    private static void write(final Member member, final FieldWriter out)
    {
        final Profile profile = member.profile();
        out.putText(member.id).putAll(profile.protocols().entrySet(),
            (protocol, to) -> to.putText(protocol.getKey()).putBytes(protocol.getValue()));
        out.putBoolean(profile.instanceId() != null);
        if (profile.instanceId() != null)
        {
            out.putText(profile.instanceId());
        }
        out.putText(profile.clientId()).putText(profile.host()).putInt(profile.sessionTimeoutMs())
            .putInt(profile.rebalanceTimeoutMs()).putAll(profile.topics(), GroupFormat::writeText)
            .putBytes(member.assignment);
    }

    /** The sessions of the members begin again. */
    static Group decode(final byte[] bytes, final long nowNs)
    {
        final FieldReader in = new FieldReader(bytes);
        FieldReader.require(in.getByte() == FORMAT, "a later release has stored this Kafka group: upgrade the member");
        final Group group = new Group(in.getText());
        in.getAll(FieldReader::getText).forEach(group::addTopic);
        in.getAll(from -> readMember(from, nowNs)).forEach(group.roster::add);
        group.restore(in.getOneOf(List.of(Group.State.values())), in.getText(),
            new Group.Generation(in.getInt(), in.getText(), in.getText()), nowNs);
        return group;
    }

    private static Member readMember(final FieldReader in, final long nowNs)
    {
        final String id = in.getText();
        final Map<String, byte[]> protocols = new LinkedHashMap<>();
        in.getAll(from -> Map.entry(from.getText(), from.getBytes()))
            .forEach(protocol -> protocols.put(protocol.getKey(), protocol.getValue()));
        final Member member = new Member(id, new Profile(in.getBoolean() ? in.getText() : null, in.getText(),
            in.getText(), in.getInt(), in.getInt(), protocols, in.getAll(FieldReader::getText)), nowNs);
        member.assignment = in.getBytes();
        return member;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Kafka clients that consume a topic in one group, as their group coordinator in the Kafka gateway has stored them.
 * Each client is one line of text: its partitions separated by commas, a space, and its name.
 */
public record KafkaMembers(List<Member> members)
{
    public static final KafkaMembers NONE = new KafkaMembers(List.of());

    private static final int MAX_NAME_LENGTH = 128;
    private static final Pattern LINE = Pattern.compile("([0-9,]*) (.*)");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");

    /** A consumer and its partitions. The name comes from a client, so it is shortened and made printable. */
    public record Member(String name, List<Integer> partitions)
    {
        public Member
        {
            name = UNPRINTABLE.matcher(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))).replaceAll("?");
            partitions = partitions.stream().filter(each -> each >= 0 && each < TopicLogs.MAX_PARTITIONS).toList();
        }
    }

    public KafkaMembers
    {
        members = List.copyOf(members);
    }

    public byte[] encode()
    {
        return members.stream().map(each -> each.partitions.stream().map(String::valueOf)
            .collect(Collectors.joining(",", "", " " + each.name + "\n"))).collect(Collectors.joining())
            .getBytes(StandardCharsets.UTF_8);
    }

    /** Ignores what it does not understand, because the value is only displayed. */
    public static KafkaMembers decode(final String text)
    {
        return new KafkaMembers(text.lines().map(LINE::matcher).filter(Matcher::matches)
            .map(line -> new Member(line.group(2), Arrays.stream(line.group(1).split(",", -1))
            .filter(number -> !number.isEmpty() && number.length() <= 4).map(Integer::valueOf).toList())).toList());
    }

    public List<String> names()
    {
        return members.stream().map(Member::name).toList();
    }

    public Optional<String> owner(final int partition)
    {
        return members.stream().filter(each -> each.partitions.contains(partition)).map(Member::name).findFirst();
    }
}

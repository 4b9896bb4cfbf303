// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the subscriptions and assignments of Kafka's protocol type {@code consumer}. Only the leading fields are read,
 * which are the same in all versions. A malformed payload is treated as naming no topics. It is not an error, because
 * the coordinator only relays payloads between clients.
 */
final class ConsumerPayloads
{
    static final String TYPE = "consumer";

    private ConsumerPayloads()
    {
    }

    static List<String> topicsOf(final String protocolType, final byte[] subscription)
    {
        final List<String> topics = new ArrayList<>();
        try
        {
            final ByteBuffer in = ByteBuffer.wrap(subscription);
            for (int left = TYPE.equals(protocolType) ? countAfterVersion(in) : 0; left > 0; left--)
            {
                topics.add(readText(in));
            }
            return topics;
        }
        catch (final BufferUnderflowException ex)
        {
            return List.of();
        }
    }

    static Map<String, List<Integer>> partitionsOf(final byte[] assignment)
    {
        final Map<String, List<Integer>> topics = new HashMap<>();
        try
        {
            final ByteBuffer in = ByteBuffer.wrap(assignment);
            for (int left = countAfterVersion(in); left > 0; left--)
            {
                final List<Integer> partitions = topics.computeIfAbsent(readText(in), topic -> new ArrayList<>());
                for (int count = in.getInt(); count > 0; count--)
                {
                    partitions.add(in.getInt());
                }
            }
            return topics;
        }
        catch (final BufferUnderflowException ex)
        {
            return Map.of();
        }
    }

    private static int countAfterVersion(final ByteBuffer in)
    {
        in.getShort();
        return in.getInt();
    }

    private static String readText(final ByteBuffer in)
    {
        final byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}

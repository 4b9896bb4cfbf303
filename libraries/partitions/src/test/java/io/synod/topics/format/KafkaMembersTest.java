// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class KafkaMembersTest
{
    @Test
    void readsTheStoredForm()
    {
        final KafkaMembers read = KafkaMembers.decode("0,2 billing 1\n idle\nnonsense\n,99999999999,1 odd\n");
        assertEquals(List.of("billing 1", "idle", "odd"), read.names());
        assertEquals(Optional.of("billing 1"), read.owner(2));
        assertEquals(Optional.of("odd"), read.owner(1));
        assertEquals(Optional.empty(), read.owner(3));
    }

    @Test
    void noNameBreaksTheFormat()
    {
        final Random random = new Random(1);
        final String letters = "a1, \n\r\u0085\u2028\ud83d\ude00";
        for (int round = 0; round < 500; round++)
        {
            final KafkaMembers members = new KafkaMembers(Stream.generate(() -> new KafkaMembers.Member(
                random.ints(random.nextInt(200), 0, letters.length()).map(letters::charAt)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString(),
                random.ints(random.nextInt(4), -5, 1100).boxed().toList())).limit(random.nextInt(4)).toList());
            assertEquals(members, KafkaMembers.decode(new String(members.encode(), StandardCharsets.UTF_8)));
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class PrefixRuleTest
{
    /** Members keep the last ones for their log, and the client must be told. */
    @Test
    void aRefusalIsOneShortLineWhateverTheKey()
    {
        final byte[] key = ("a\nb\u2028c" + "d".repeat(1 << 20)).getBytes(StandardCharsets.UTF_8);
        final byte[] request = Request.of(Op.list(KeyRange.of(key)));
        final List<String> refusals = new ArrayList<>();
        final DirectBuffer instead =
            PrefixRule.confined("billing/", new UnsafeBuffer(request), 0, request.length, refusals::add);

        final String why = "'a?b?c" + "d".repeat(195) + "...' is outside the prefix 'billing/' of this " +
            "client: create credentials with another --prefix";
        assertEquals(List.of(why), refusals);
        assertEquals(why.length() + 5, instead.capacity(), "kind, length and text");
    }
}

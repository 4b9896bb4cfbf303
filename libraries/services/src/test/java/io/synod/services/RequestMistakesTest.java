// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Requests as people type them. */
class RequestMistakesTest
{
    record Line(String item, int count)
    {
    }

    interface Cart
    {
        @Command
        int add(Line line);
    }

    static final class State implements Cart
    {
        @Override
        public int add(final Line line)
        {
            return line.count;
        }
    }

    private static final String WITH_NULL = "{'add':[{'item':'pear','count':null}]}";

    private static Service<State> create()
    {
        return Service.of(Cart.class, State::new);
    }

    private static void assertMalformed(final String response, final String part)
    {
        assertTrue(response.contains("@malformed") && response.contains(part), response);
    }

    @Test
    void aMistakeGetsItsPositionOrAHint()
    {
        final Host<State> host = Host.active(create());
        assertMalformed(host.command("{'add':[{'count':1,}]}"), "near line 1, column 20");
        assertMalformed(host.command("{'add':[{'item':12345}]}"), "put the value in double quotes");
    }

    @Test
    void nullForAPrimitiveIsRefusedAlsoAfterARestore() throws IOException
    {
        assertMalformed(Host.active(create()).restoredAs(create()).command(WITH_NULL), ".count: it is null");
    }

    @Test
    void aVersionOfRelease110ReplaysNullAsZeroAndRefusesItInAQuery() throws IOException
    {
        final Host<State> host = new Host<>(create()).activateInRelease110(create()).restoredAs(create());
        assertEquals("'result':0", host.command(WITH_NULL));
        assertMalformed(host.query(WITH_NULL), ".count: it is null");
    }
}

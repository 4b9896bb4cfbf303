// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.ArrayList;
import java.util.List;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.tree.TreeRequest.Origin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

/** What the credentials of a Synod client allow it to do to the tree. */
class TreeRightsTest
{
    private static final Caller APPENDER = new Caller("a", "", true, false, false);
    private static final Caller GATEWAY = new Caller("g", "", true, true, false);
    private static final Caller IMPORTER = new Caller("i", "", true, false, true);
    private static final Caller CONFINED = new Caller("c", "/app", true, true, true);
    private static final Origin ORIGIN = new Origin(5, 6);

    private final TreeDriver host = new TreeDriver();
    private final List<String> audit = new ArrayList<>();

    private DirectBuffer authorize(final Caller caller, final DirectBuffer request)
    {
        return host.machine.limit().authorize(caller, request, 0, request.capacity(), audit::add);
    }

    private int errorOf(final Caller caller, final byte[] command)
    {
        return host.apply(authorize(caller, new UnsafeBuffer(command)).byteArray()).error();
    }

    /** Covers every possible kind, so a new command needs {@code read} unless it is listed here. */
    @Test
    void eachKindOfCommandNeedsItsRight()
    {
        for (int kind = Byte.MIN_VALUE; kind <= Byte.MAX_VALUE; kind++)
        {
            final byte[] command = TreeRequest.hello(ORIGIN);
            command[0] = (byte)kind;
            final DirectBuffer request = new UnsafeBuffer(command);
            final List<Caller> allowed = switch (kind)
            {
                case TreeRequest.HELLO -> List.of(APPENDER, GATEWAY, IMPORTER);
                case TreeRequest.IMPORT -> List.of(IMPORTER);
                case TreeRequest.LIMIT -> List.of();
                default -> List.of(GATEWAY);
            };
            audit.clear();
            assertNull(authorize(CONFINED, request));
            for (final Caller caller : List.of(APPENDER, GATEWAY, IMPORTER))
            {
                if (allowed.contains(caller))
                {
                    assertSame(request, authorize(caller, request));
                }
                else
                {
                    assertEquals(TreeError.NO_AUTH, errorOf(caller, command), kind + " of " + caller);
                    assertEquals(ORIGIN, host.last().origin());
                }
            }
            assertEquals(4 - allowed.size(), audit.size());
        }
        assertEquals(TreeError.NO_AUTH, errorOf(APPENDER, new byte[0]));
    }

    @Test
    void withoutReadAnAnswerDoesNotRevealWhetherANodeExists()
    {
        final TreeDriver.Client client = host.open();
        host.create(client, "/there", TreeOp.Lifetime.PERSISTENT);
        for (final String path : List.of("/there", "/missing"))
        {
            final byte[] check = TreeRequest.change(ORIGIN, new TreeRequest.Change(client.session(),
                client.attachment(), TreeDriver.NOBODY, false, List.of(new TreeOp.Check(path, 0))));
            assertEquals(TreeError.NO_AUTH, errorOf(APPENDER, check));
            assertEquals(path.equals("/there") ? TreeError.OK : TreeError.NO_NODE, errorOf(GATEWAY, check));
        }
    }

    @Test
    void aReaderMayCopyTheTree()
    {
        final DirectBuffer query = new UnsafeBuffer(new CopiedTree().query());
        assertSame(query, authorize(new Caller("r", "", false, true, false), query));
    }
}

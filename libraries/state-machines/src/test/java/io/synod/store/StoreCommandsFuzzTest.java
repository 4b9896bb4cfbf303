// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.fuzz.FuzzTarget;
import io.synod.fuzz.Messages;
import io.synod.support.FieldWriter;
import io.synod.tree.MalformedRecordException;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeRequest;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Fuzzes the commands and queries of the store and of the tree that is hosted with it. Any client that may append can
 * send them, and an exception would stop every member. The resulting state must survive a snapshot.
 */
class StoreCommandsFuzzTest extends FuzzTarget
{
    /** Makes the tree answer queries for a copy of it. */
    static final byte[] FOLLOW =
        ServerMachines.TREE.address(new RecordWriter().writeByte(10).writeLong(0).writeLong(0).toBytes());

    private static final Caller ONLY_APPENDS = new Caller("writer", "", true, false, false);
    private static final int COMMAND = 0;
    private static final int QUERY = 1;
    private static final int TIME = 2;
    private static final int BACKUP = 3;
    private static final int TAGS = 4;

    @Override
    protected List<byte[]> seeds()
    {
        final List<byte[]> storeQueries = List.of(
            Request.of(Op.list(KeyRange.all())), Request.changes(1, 0, true, List.of(KeyRange.prefix("key"))),
            Request.lease(1, new byte[1]), Request.of(Request.LEASES, 0), Request.of(Request.USERS, 0),
            new byte[]{Request.STATUS}, Request.of(Op.get("key1").atRevision(2)), valueQuery());
        final List<byte[]> seeds = new ArrayList<>();
        for (int i = 0; i < 2 * storeQueries.size(); i++)
        {
            seeds.add(script(ServerMachines.storeCommands(i), storeQueries.get(i / 2)));
        }
        final byte[] copy = ServerMachines.TREE.address(new RecordWriter().writeByte(1).writeLong(-1).writeLong(0)
            .writeBoolean(false).writeBytes(null).writeInt(0).writeInt(0).toBytes());
        for (final List<byte[]> script : ServerMachines.treeCommands())
        {
            final List<byte[]> commands = new ArrayList<>(script);
            commands.add(1, FOLLOW);
            commands.add(ServerMachines.TREE.address(TreeRequest.sweep(new TreeRequest.Origin(7, 2))));
            seeds.add(script(commands, copy));
        }
        return seeds;
    }

    private static byte[] valueQuery()
    {
        final FieldWriter out = new FieldWriter(Integer.MAX_VALUE);
        out.writeByte(Request.VALUE);
        out.writeText("key1");
        out.writeLong(2);
        out.writeLong(1);
        out.writeInt(0);
        return out.toBytes();
    }

    private static byte[] script(final List<byte[]> commands, final byte[] query)
    {
        final List<byte[]> messages = new ArrayList<>();
        commands.forEach(command -> messages.add(Messages.tagged(COMMAND, command)));
        messages.add(Messages.tagged(QUERY, query));
        messages.add(new byte[]{TIME});
        return Messages.join(messages);
    }

    @Override
    protected boolean accepts(final byte[] input) throws IOException
    {
        final ServerMachines host = new ServerMachines();
        boolean isAccepted = true;
        for (final byte[] tagged : Messages.split(input))
        {
            final byte[] message = Messages.untagged(tagged);
            switch (Messages.tagOf(tagged, TAGS))
            {
                case COMMAND -> isAccepted &= !ServerMachines.isRejected(host.apply(checked(host, message)));
                case QUERY -> isAccepted &= isAnswered(host, checked(host, message));
                case BACKUP -> host.restoreFromBackup();
                default ->
                {
                    // Leases and sessions expire in several short steps.
                    for (int i = 0; i < 5; i++)
                    {
                        host.pass(TimeUnit.SECONDS.toNanos(20));
                    }
                }
            }
        }

        final byte[] snapshot = host.snapshot();
        final ServerMachines other = new ServerMachines();
        other.machine.restore(new ByteArrayInputStream(snapshot));
        assertEquals(host.machine.digest(), other.machine.digest());
        assertArrayEquals(snapshot, other.snapshot());
        return isAccepted;
    }

    private static boolean isAnswered(final ServerMachines host, final byte[] query)
    {
        try
        {
            return !ServerMachines.isRejected(host.ask(query));
        }
        catch (final MalformedRecordException ex)
        {
            // A member sends the exception of a query to the client that asked, and continues.
            return false;
        }
    }

    /** Runs the parsers that see a request before the state machine does. */
    private static byte[] checked(final ServerMachines host, final byte[] request)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(request);
        for (final Caller caller : List.of(ServerMachines.TENANT, ONLY_APPENDS))
        {
            host.limit.authorize(caller, buffer, 0, request.length, why -> {});
        }
        host.limit.refusalOf(buffer, 0, request.length);
        CommandCost.mayGrow(MessageReader.of(request));
        return request;
    }
}

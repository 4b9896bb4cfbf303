// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.machines.DirectLog;
import io.synod.machines.MachineName;
import io.synod.machines.MainMachine;
import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.Stat;
import io.synod.tree.TreeMachine;
import io.synod.tree.TreeOp;
import io.synod.tree.TreeOp.Lifetime;
import io.synod.tree.TreeRequest;

/** A store with a tree, hosted as {@code synod} hosts them, and commands of every kind for both. For fuzz targets. */
final class ServerMachines implements ReplicatedStateMachine.Timers
{
    static final MachineName TREE = MachineName.of(TreeMachine.NAME);
    static final Caller TENANT = new Caller("tenant", "key", true, true, false);

    private static final TreeRequest.Origin ORIGIN = new TreeRequest.Origin(7, 1);
    private static final byte[] PASSWORD = { 1, 2, 3 };
    /** The first zxid of a tree, which is the id of its first session. */
    private static final long SESSION = (1L << 32) + 1;

    final MainMachine machine = create();
    final StateLimit limit = machine.limit();

    private final Map<Long, Long> timers = new TreeMap<>();
    private long sequence;
    private long timeNs = 1_700_000_000_000_000_000L;

    ServerMachines()
    {
        machine.onStart(this);
    }

    static MainMachine create()
    {
        return new MainMachine(new StoreMachine()).add(TreeMachine.NAME, new TreeMachine());
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        timers.put(timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        timers.remove(timerId);
    }

    /** Lets time pass, and fires each timer that is due once. */
    void pass(final long durationNs)
    {
        timeNs += durationNs;
        for (final Long timerId : List.copyOf(timers.keySet()))
        {
            if (timers.getOrDefault(timerId, Long.MAX_VALUE) <= timeNs)
            {
                timers.remove(timerId);
                machine.onTimer(timerId, timeNs);
            }
        }
    }

    void restoreFromBackup()
    {
        machine.onRestored(timeNs);
    }

    /** Applies a command, and returns the reply. */
    byte[] apply(final byte[] command)
    {
        sequence++;
        final ByteArrayOutputStream reply = new ByteArrayOutputStream();
        machine.onCommand(message(command), into(reply));
        return reply.toByteArray();
    }

    byte[] ask(final byte[] query)
    {
        final ByteArrayOutputStream reply = new ByteArrayOutputStream();
        machine.onQuery(message(query), into(reply));
        return reply.toByteArray();
    }

    private DirectLog.Message message(final byte[] bytes)
    {
        return new DirectLog.Message(sequence, timeNs, 1, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private static ReplicatedStateMachine.Reply into(final ByteArrayOutputStream reply)
    {
        return (buffer, offset, length) ->
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            reply.writeBytes(bytes);
        };
    }

    byte[] snapshot() throws IOException
    {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ReplicatedStateMachine.Snapshot snapshot = machine.snapshot())
        {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }

    /** Commands of the store's own simulation test, without the damaged ones, after one of each other kind. */
    static List<byte[]> storeCommands(final int seed)
    {
        final Random random = new Random(seed);
        final byte[] revoke = Request.of(Request.REVOKE, 2);
        final List<byte[]> commands = new ArrayList<>(List.of(
            Request.grant(1, StoreMachine.MIN_TTL_NS),
            seed % 2 == 0 ? ofTenant(Request.grant(2, StoreMachine.MIN_TTL_NS)) : Request.renew(List.of(1L)),
            Request.of(Txn.of(Op.put("key1", new byte[3]).withLease(1), Op.put("key2", new byte[1]))),
            List.of(Request.of(Request.ALLOW_VALUES, 2 << 20), Request.noSpace(2, 1), Request.noRight("no"),
                Request.limit(1, 1 << 20), Request.replaceUsers(new byte[]{0, 0, 0, 0, 0, 0, 0, 1, 9}),
                Request.below("key", new UnsafeBuffer(revoke), 0, revoke.length)).get(seed % 6)));
        while (commands.size() < 8)
        {
            final byte[] command = StoreMachineTest.command(random);
            if (!isRejected(new ServerMachines().apply(command)))
            {
                commands.add(command);
            }
        }
        return commands;
    }

    private static byte[] ofTenant(final byte[] request)
    {
        final DirectBuffer wrapped =
            new ServerMachines().limit.authorize(TENANT, new UnsafeBuffer(request), 0, request.length, why -> {});
        final byte[] bytes = new byte[wrapped.capacity()];
        wrapped.getBytes(0, bytes);
        return bytes;
    }

    static boolean isRejected(final byte[] storeReply)
    {
        return storeReply.length > 0 && storeReply[0] == Refusal.MALFORMED.code();
    }

    /** Scripts for the tree. */
    static List<List<byte[]>> treeCommands()
    {
        final byte[] open = TreeRequest.open(ORIGIN, PASSWORD, 400);
        final Stat stat = new Stat(1, 1, 1, 1, 0, 1, 0, 0, 1, 0, 1);
        final List<Acl> guarded = List.of(new Acl(31, new Identity("ip", "127.0.0.0/8")),
            new Acl(1, new Identity("digest", "bob:hash")));
        return List.of(
            toTree(open, change(create("/a", Lifetime.PERSISTENT), create("/a/e", Lifetime.EPHEMERAL)),
                change(new TreeOp.SetData("/a", new byte[2], -1), new TreeOp.SetAcl("/a", guarded, -1),
                    new TreeOp.Check("/a", 1)), TreeRequest.touch(ORIGIN, List.of(SESSION))),
            toTree(open, change(create("/c", Lifetime.CONTAINER), create("/c/t", Lifetime.TTL)),
                change(new TreeOp.Delete("/c/t", -1)), TreeRequest.close(ORIGIN, SESSION, 1)),
            toTree(open, TreeRequest.attach(ORIGIN, SESSION, PASSWORD, 400, Long.MAX_VALUE),
                TreeRequest.hello(ORIGIN),
                TreeRequest.members(ORIGIN, "server.1=a:1\n")),
            toTree(TreeRequest.importNodes(ORIGIN, new TreeRequest.Import("old", 9, 0, true, List.of(
                new TreeRequest.ForeignNode("/i", new byte[1], Acl.OPEN, stat),
                new TreeRequest.ForeignNode("/i/j", null, guarded, stat))))));
    }

    private static List<byte[]> toTree(final byte[]... commands)
    {
        return List.of(commands).stream().map(TREE::address).toList();
    }

    private static TreeOp create(final String path, final Lifetime lifetime)
    {
        return new TreeOp.Create(path, new byte[1], Acl.OPEN, lifetime, false, lifetime == Lifetime.TTL ? 100 : 0);
    }

    private static byte[] change(final TreeOp... ops)
    {
        return TreeRequest.change(ORIGIN,
            new TreeRequest.Change(SESSION, 1, List.of(new Identity("ip", "127.0.0.1")), true, List.of(ops)));
    }
}

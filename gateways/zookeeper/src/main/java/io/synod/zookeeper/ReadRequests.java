// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import io.synod.tree.AccessRules;
import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeView;
import io.synod.tree.Znode;

/** Answers read requests from the local tree, and sets their watches. */
record ReadRequests(Watches watches)
{
    private static final int PERSISTENT = 0;
    private static final int PERSISTENT_RECURSIVE = 1;
    /** The size limit of a {@code multi} read's response. Java clients accept 1 MiB by default. */
    private static final int MAX_MULTI_BYTES = 8 << 20;

    /** Writes the response's body. After a {@link RequestError}, the caller must discard what was written. */
    void answer(
        final int type, final RecordReader in, final TreeView view, final Connection client, final RecordWriter out)
    {
        switch (type)
        {
            case OpCode.PING ->
            {
                // The response has only a header.
            }
            case OpCode.EXISTS -> exists(in, view, client, out);
            case OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2 -> read(type, in, view, client, out);
            case OpCode.GET_ACL -> acl(nodeOf(in.readText(), Acl.READ | Acl.ADMIN, view, client), client, out);
            case OpCode.MULTI_READ -> readAll(in, view, client, out);
            case OpCode.GET_EPHEMERALS ->
            {
                final String prefix = in.readText();
                out.writeList(view.ownedBy(client.session()).stream().filter(path -> path.startsWith(prefix)).toList(),
                    RecordWriter::writeText);
            }
            case OpCode.GET_ALL_CHILDREN_NUMBER ->
            {
                final Znode node = nodeOf(in.readText(), Acl.READ, view, client);
                out.writeInt(view.countBelow(node.path()));
            }
            case OpCode.WHO_AM_I -> out.writeList(client.identities(), (to, identity) ->
                to.writeText(identity.scheme()).writeText(userOf(identity)));
            case OpCode.CHECK_WATCHES -> watches.check(in.readText(), in.readInt(), client);
            case OpCode.REMOVE_WATCHES -> watches.remove(in.readText(), in.readInt(), client);
            case OpCode.ADD_WATCH -> addWatch(in.readText(), in.readInt(), client, out);
            case OpCode.SET_WATCHES, OpCode.SET_WATCHES2 ->
                watches.resume(client, MissedWatches.read(type, in), view);
            // Membership is changed with Synod's own commands.
            case OpCode.RECONFIG -> throw new RequestError(RequestError.RECONFIG_DISABLED);
            default -> throw new RequestError(TreeError.UNIMPLEMENTED);
        }
    }

    private static String userOf(final Identity identity)
    {
        return identity.scheme().equals("digest") ? identity.id().split(":")[0] : identity.id();
    }

    private static Znode nodeOf(
        final String path, final int permission, final TreeView view, final Connection client)
    {
        final Znode node = view.find(path);
        if (node == null)
        {
            throw new RequestError(TreeError.NO_NODE);
        }
        if (!AccessRules.allows(node.acl(), permission, client.identities()))
        {
            throw new RequestError(TreeError.NO_AUTH);
        }
        return node;
    }

    private void exists(final RecordReader in, final TreeView view, final Connection client, final RecordWriter out)
    {
        final String path = in.readText();
        final boolean isWatching = in.readBoolean();
        final boolean isThere = view.find(path) != null;
        final Znode node = isThere ? nodeOf(path, Acl.READ, view, client) : null;
        if (isWatching)
        {
            watches.watchData(path, client);
        }
        if (node == null)
        {
            throw new RequestError(TreeError.NO_NODE);
        }
        out.writeStat(node.stat().visible());
    }

    private void read(
        final int type, final RecordReader in, final TreeView view, final Connection client, final RecordWriter out)
    {
        final String path = in.readText();
        final boolean isWatching = in.readBoolean();
        final Znode node = nodeOf(path, Acl.READ, view, client);
        if (type == OpCode.GET_DATA)
        {
            if (isWatching)
            {
                watches.watchData(path, client);
            }
            out.writeBytes(node.data()).writeStat(node.stat().visible());
            return;
        }
        if (isWatching)
        {
            watches.watchChildren(path, client);
        }
        out.writeList(view.children(path), RecordWriter::writeText);
        if (type == OpCode.GET_CHILDREN2)
        {
            out.writeStat(node.stat().visible());
        }
    }

    /** Answers a {@code multi} of reads. Each read succeeds or fails separately. */
    private void readAll(final RecordReader in, final TreeView view, final Connection client, final RecordWriter out)
    {
        for (int type = ChangeRequests.readHead(in); type != OpCode.ERROR; type = ChangeRequests.readHead(in))
        {
            if (type != OpCode.GET_DATA && type != OpCode.GET_CHILDREN)
            {
                // Rejects the whole request.
                throw new RequestError(RequestError.MARSHALLING_ERROR);
            }
            final RecordWriter answer = new RecordWriter();
            try
            {
                read(type, in, view, client, answer);
                ChangeRequests.writeHead(out, type, TreeError.OK).writeRecord(answer);
            }
            catch (final RequestError ex)
            {
                ChangeRequests.writeHead(out, OpCode.ERROR, ex.error).writeInt(ex.error);
            }
            if (out.length() > MAX_MULTI_BYTES)
            {
                throw new RequestError(TreeError.BAD_ARGUMENTS);
            }
        }
        ChangeRequests.writeEnd(out);
    }

    /** Writes a node's ACL. Password hashes are shown only to callers who may change the ACL. */
    private static void acl(final Znode node, final Connection client, final RecordWriter out)
    {
        final boolean isAdmin = AccessRules.allows(node.acl(), Acl.ADMIN, client.identities());
        out.writeAcl(isAdmin ? node.acl() : node.acl().stream().map(ReadRequests::withoutHash).toList())
            .writeStat(node.stat().visible());
    }

    private static Acl withoutHash(final Acl entry)
    {
        final Identity identity = entry.identity();
        return !identity.scheme().equals("digest") ? entry :
            new Acl(entry.permissions(), new Identity(identity.scheme(), userOf(identity) + ":x"));
    }

    private void addWatch(final String path, final int mode, final Connection client, final RecordWriter out)
    {
        switch (mode)
        {
            case PERSISTENT -> watches.watchPersistently(path, client);
            case PERSISTENT_RECURSIVE -> watches.watchRecursively(path, client);
            default -> throw new RequestError(RequestError.MARSHALLING_ERROR);
        }
        out.writeInt(TreeError.OK);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.util.List;

import io.synod.tree.AccessRules;
import io.synod.tree.Acl;
import io.synod.tree.Identity;
import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;
import io.synod.tree.TreeError;
import io.synod.tree.TreeView;
import io.synod.tree.Znode;

/** Answers read requests from the local tree, and sets their watches. */
final class ReadRequests
{
    /** The client that sent a request. */
    interface Reader extends Watcher
    {
        List<Identity> identities();
    }

    private static final int PERSISTENT = 0;
    private static final int PERSISTENT_RECURSIVE = 1;
    /** The size limit of a {@code multi} read's response. Java clients accept 1 MiB by default. */
    private static final int MAX_MULTI_BYTES = 8 << 20;

    private final Watches watches;

    ReadRequests(final Watches watches)
    {
        this.watches = watches;
    }

    /** Writes the response's body. After a {@link RequestError}, the caller must discard what was written. */
    void answer(
        final int type, final RecordReader in, final TreeView view, final Reader reader, final RecordWriter out)
    {
        switch (type)
        {
            case OpCode.PING ->
            {
                // The response has only a header.
            }
            case OpCode.EXISTS -> exists(in, view, reader, out);
            case OpCode.GET_DATA, OpCode.GET_CHILDREN, OpCode.GET_CHILDREN2 -> read(type, in, view, reader, out);
            case OpCode.GET_ACL -> acl(nodeOf(in.readText(), Acl.READ | Acl.ADMIN, view, reader), reader, out);
            case OpCode.MULTI_READ -> readAll(in, view, reader, out);
            case OpCode.GET_EPHEMERALS ->
            {
                final String prefix = in.readText();
                out.writeList(view.ownedBy(reader.session()).stream().filter(path -> path.startsWith(prefix)).toList(),
                    RecordWriter::writeText);
            }
            case OpCode.GET_ALL_CHILDREN_NUMBER ->
            {
                final Znode node = nodeOf(in.readText(), Acl.READ, view, reader);
                out.writeInt(view.countBelow(node.path()));
            }
            case OpCode.WHO_AM_I -> out.writeList(reader.identities(), (to, identity) ->
                to.writeText(identity.scheme()).writeText(userOf(identity)));
            case OpCode.CHECK_WATCHES -> watches.check(in.readText(), in.readInt(), reader);
            case OpCode.REMOVE_WATCHES -> watches.remove(in.readText(), in.readInt(), reader);
            case OpCode.ADD_WATCH -> addWatch(in.readText(), in.readInt(), reader, out);
            case OpCode.SET_WATCHES, OpCode.SET_WATCHES2 ->
                watches.resume(reader, MissedWatches.read(type, in), view);
            // Membership is changed with Synod's own commands.
            case OpCode.RECONFIG -> throw new RequestError(RequestError.RECONFIG_DISABLED);
            default -> throw new RequestError(TreeError.UNIMPLEMENTED);
        }
    }

    /** Returns the user name of a digest identity, or the id of any other. */
    private static String userOf(final Identity identity)
    {
        return identity.scheme().equals("digest") ? identity.id().split(":")[0] : identity.id();
    }

    private static Znode nodeOf(
        final String path, final int permission, final TreeView view, final Reader reader)
    {
        final Znode node = view.find(path);
        if (node == null)
        {
            throw new RequestError(TreeError.NO_NODE);
        }
        if (!AccessRules.allows(node.acl(), permission, reader.identities()))
        {
            throw new RequestError(TreeError.NO_AUTH);
        }
        return node;
    }

    private void exists(final RecordReader in, final TreeView view, final Reader reader, final RecordWriter out)
    {
        final String path = in.readText();
        final boolean isWatching = in.readBoolean();
        final boolean isThere = view.find(path) != null;
        final Znode node = isThere ? nodeOf(path, Acl.READ, view, reader) : null;
        if (isWatching)
        {
            watches.watchData(path, reader);
        }
        if (node == null)
        {
            throw new RequestError(TreeError.NO_NODE);
        }
        out.writeStat(node.stat().visible());
    }

    private void read(
        final int type, final RecordReader in, final TreeView view, final Reader reader, final RecordWriter out)
    {
        final String path = in.readText();
        final boolean isWatching = in.readBoolean();
        final Znode node = nodeOf(path, Acl.READ, view, reader);
        if (type == OpCode.GET_DATA)
        {
            if (isWatching)
            {
                watches.watchData(path, reader);
            }
            out.writeBytes(node.data()).writeStat(node.stat().visible());
            return;
        }
        if (isWatching)
        {
            watches.watchChildren(path, reader);
        }
        out.writeList(view.children(path), RecordWriter::writeText);
        if (type == OpCode.GET_CHILDREN2)
        {
            out.writeStat(node.stat().visible());
        }
    }

    /** Answers a {@code multi} of reads. Each read succeeds or fails separately. */
    private void readAll(final RecordReader in, final TreeView view, final Reader reader, final RecordWriter out)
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
                read(type, in, view, reader, answer);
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

    /** Shows password hashes only to callers who may change the ACL. */
    private static void acl(final Znode node, final Reader reader, final RecordWriter out)
    {
        final boolean isAdmin = AccessRules.allows(node.acl(), Acl.ADMIN, reader.identities());
        out.writeAcl(isAdmin ? node.acl() : node.acl().stream().map(ReadRequests::withoutHash).toList())
            .writeStat(node.stat().visible());
    }

    private static Acl withoutHash(final Acl entry)
    {
        final Identity identity = entry.identity();
        return !identity.scheme().equals("digest") ? entry :
            new Acl(entry.permissions(), new Identity(identity.scheme(), userOf(identity) + ":x"));
    }

    private void addWatch(final String path, final int mode, final Reader reader, final RecordWriter out)
    {
        switch (mode)
        {
            case PERSISTENT -> watches.watchAlways(path, reader);
            case PERSISTENT_RECURSIVE -> watches.watchAlwaysBelow(path, reader);
            default -> throw new RequestError(RequestError.MARSHALLING_ERROR);
        }
        out.writeInt(TreeError.OK);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.util.List;

import io.synod.tree.MalformedRecordException;
import io.synod.tree.NodeOwner;
import io.synod.tree.RecordReader;
import io.synod.zookeeper.snapshot.SourceTree.Node;

/** One transaction of a ZooKeeper log. It records the result of a request, not the request. */
final class Transaction
{
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 5;
    private static final int SET_ACL = 7;
    private static final int CHECK = 13;
    private static final int MULTI = 14;
    private static final int CREATE_2 = 15;
    private static final int RECONFIG = 16;
    private static final int CREATE_CONTAINER = 19;
    private static final int DELETE_CONTAINER = 20;
    private static final int CREATE_TTL = 21;
    private static final int OPEN_SESSION = -10;
    private static final int CLOSE_SESSION = -11;
    private static final int ERROR = -1;

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Part(int type, byte[] body)
    {
    }

    private final long session;
    final long zxid;
    private final long timeMs;
    private final int type;
    private final RecordReader body;

    Transaction(final byte[] bytes)
    {
        body = RecordReader.of(bytes);
        session = body.readLong();
        body.readInt();
        zxid = body.readLong();
        timeMs = body.readLong();
        type = body.readInt();
    }

    void applyTo(final SourceTree tree)
    {
        apply(type, body, tree);
        tree.zxid(zxid);
    }

    private void apply(final int kind, final RecordReader in, final SourceTree tree)
    {
        switch (kind)
        {
            case CREATE, CREATE_2, CREATE_CONTAINER, CREATE_TTL -> create(kind, in, tree);
            case DELETE, DELETE_CONTAINER -> tree.remove(in.readText(), zxid);
            case SET_DATA, RECONFIG -> setData(in, tree);
            case SET_ACL -> setAcl(in, tree);
            case MULTI -> applyAll(in.readList(from -> new Part(from.readInt(), from.readBytesOrNull())), tree);
            case OPEN_SESSION -> tree.openSession(session);
            case CLOSE_SESSION -> tree.closeSession(session, zxid);
            case CHECK, ERROR ->
            {
                // These transactions change no node.
            }
            default -> throw new MalformedRecordException("a transaction of type " + kind + " is not known");
        }
    }

    private void applyAll(final List<Part> parts, final SourceTree tree)
    {
        if (parts.stream().noneMatch(part -> part.type == ERROR))
        {
            parts.forEach(part -> apply(part.type, RecordReader.of(part.body), tree));
        }
    }

    private void create(final int kind, final RecordReader in, final SourceTree tree)
    {
        final String path = in.readText();
        final Node node = new Node();
        node.data = in.readBytesOrNull();
        node.acl = in.readAcl();
        final boolean isEphemeral = (kind == CREATE || kind == CREATE_2) && in.readBoolean();
        final int creations = in.readInt();
        node.owner = kind == CREATE_CONTAINER ? NodeOwner.CONTAINER : kind == CREATE_TTL ?
            NodeOwner.ofTtl(in.readLong()) : isEphemeral ? session : NodeOwner.NOBODY;
        node.czxid = zxid;
        node.mzxid = zxid;
        node.pzxid = zxid;
        node.ctime = timeMs;
        node.mtime = timeMs;
        final Node parent = tree.put(path, node);
        // The snapshot may already have a later state of the parent.
        if (parent != null && creations > parent.creations)
        {
            parent.creations = creations;
            parent.pzxid = zxid;
        }
    }

    private void setData(final RecordReader in, final SourceTree tree)
    {
        final Node node = tree.find(in.readText());
        if (node != null)
        {
            node.data = in.readBytesOrNull();
            node.version = in.readInt();
            node.mzxid = zxid;
            node.mtime = timeMs;
        }
    }

    private static void setAcl(final RecordReader in, final SourceTree tree)
    {
        final Node node = tree.find(in.readText());
        if (node != null)
        {
            node.acl = in.readAcl();
            node.aversion = in.readInt();
        }
    }
}

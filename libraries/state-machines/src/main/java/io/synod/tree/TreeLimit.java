// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.store.engine.HeapShare;
import io.synod.store.engine.ShareLimit;

/**
 * Keeps the tree within its share of the heap. Above the limit, changes that create nodes or set data or ACLs are
 * refused. Everything else still works, including new sessions, which clients need in order to delete nodes. Also
 * checks commands against the credentials of Synod clients.
 */
final class TreeLimit extends ShareLimit
{
    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (!caller.prefix().isEmpty())
        {
            // Drop the request instead of replacing it with a refusal command. The log may contain no command for the
            // tree yet, and the first one stops any member that runs only the key-value store, without a tree.
            refusals.accept("credentials with a prefix cannot use the ZooKeeper tree");
            return null;
        }
        final String reason = objectionTo(caller, length == 0 ? 0 : request.getByte(offset));
        if (reason == null)
        {
            return request;
        }
        refusals.accept(reason);
        return new UnsafeBuffer(TreeRequest.forbidden(new RecordReader(request, offset, length)));
    }

    /**
     * Returns why the caller may not send this kind of command, or null if it may. Queries always pass, because their
     * first byte equals {@link TreeRequest#HELLO}.
     */
    private static String objectionTo(final Caller caller, final int kind)
    {
        return switch (kind)
        {
            case TreeRequest.HELLO -> null;
            case TreeRequest.LIMIT -> "only members report their heap limit to the ZooKeeper tree";
            case TreeRequest.IMPORT ->
                caller.mayAdminister() ? null : "an import into the ZooKeeper tree needs the right administer";
            // Even changes need the right to read: their error codes reveal whether a node exists, and its version.
            default -> caller.mayRead() ? null : "commands for the ZooKeeper tree need the right read as well";
        };
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] refusal =
            share().isReached() ? TreeRequest.refusalOf(new RecordReader(buffer, offset, length)) : null;
        return refusal == null ? null : new UnsafeBuffer(refusal);
    }

    @Override
    public byte[] ownCommand()
    {
        return share().isFilling() && share().tryReport() ?
            TreeRequest.limit(share().memberId(), share().ownLimit()) : null;
    }

    @Override
    public String alarm()
    {
        return share().isReached() ? HeapShare.text("the ZooKeeper tree", share().used(), share().limit()) +
            ": delete nodes, or give all members more heap" : null;
    }
}

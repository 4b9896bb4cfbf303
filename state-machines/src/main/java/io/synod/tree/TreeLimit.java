// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.StateLimit;
import io.synod.store.engine.HeapShare;

/**
 * Keeps the tree within its share of the heap. Above it, changes that create nodes, or set data or access lists, are
 * refused; all else goes on, new sessions too, because clients need them to delete.
 */
final class TreeLimit implements StateLimit
{
    private final HeapShare share = new HeapShare();

    HeapShare share()
    {
        return share;
    }

    @Override
    public void onStart(final int memberId, final long heapBytes)
    {
        share.onStart(memberId, heapBytes);
    }

    @Override
    public long heapBytes()
    {
        return share.used();
    }

    @Override
    public void onOthersHeap(final long bytes)
    {
        share.onOthers(bytes);
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] refusal =
            share.isReached() ? TreeRequest.refusalOf(new RecordReader(buffer, offset, length)) : null;
        return refusal == null ? null : new UnsafeBuffer(refusal);
    }

    @Override
    public byte[] ownCommand()
    {
        return share.isFilling() && share.tryTell() ?
            TreeRequest.limit(share.memberId(), share.ownLimit()) : null;
    }

    @Override
    public String alarm()
    {
        return share.isReached() ? HeapShare.text("the tree of ZooKeeper's clients", share.used(), share.limit()) +
            ": delete nodes, or give all members more heap" : null;
    }
}

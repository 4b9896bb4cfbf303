// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import io.synod.StateLimit;

/** A base class for a {@link StateLimit}, which forwards the node's heap figures to a {@link HeapShare}. */
public abstract class ShareLimit implements StateLimit
{
    private final HeapShare share = new HeapShare();

    public final HeapShare share()
    {
        return share;
    }

    @Override
    public final void onStart(final int memberId, final long heapBytes)
    {
        share.onStart(memberId, heapBytes);
    }

    @Override
    public final long heapBytes()
    {
        return share.retained();
    }

    @Override
    public final void onOthersHeap(final long bytes)
    {
        share.onOthers(bytes);
    }

    @Override
    public final void onOtherLogsHeap(final long bytes)
    {
        share.onOtherLogs(bytes);
    }
}

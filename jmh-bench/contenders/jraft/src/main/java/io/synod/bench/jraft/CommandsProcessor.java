// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;

/**
 * Appends a client's commands to the log, and responds when the state machine applies them.
 *
 * @param node a supplier, because the processor must be registered before the node starts.
 */
record CommandsProcessor(Supplier<Node> node) implements RpcProcessor<Frame>
{
    @Override
    public void handleRequest(final RpcContext context, final Frame commands)
    {
        node.get().apply(new Task(
            ByteBuffer.wrap(commands.bytes()),
            status -> context.sendResponse(status.isOk() ? Frame.DECIDED : Frame.UNKNOWN)));
    }

    @Override
    public String interest()
    {
        return Frame.class.getName();
    }

    @Override
    public Executor executor()
    {
        // Handling never blocks, so it runs on the I/O thread, which keeps the requests in order.
        return Runnable::run;
    }
}

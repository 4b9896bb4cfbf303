// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import com.alipay.remoting.CustomSerializerManager;
import com.alipay.remoting.DefaultCustomSerializer;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.rpc.RequestCommand;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;

/**
 * An RPC message between the benchmark's client and a JRaft member. A request contains consecutive commands, and a
 * response is {@link #DECIDED} or {@link #UNKNOWN}. The bytes must not be changed.
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record Frame(byte[] bytes)
{
    /** The commands are committed. */
    static final Frame DECIDED = new Frame(new byte[] {1});
    /** The member is not the leader, so the outcome of the commands is unknown. */
    static final Frame UNKNOWN = new Frame(new byte[] {0});

    boolean isDecided()
    {
        return bytes.length == 1 && bytes[0] == DECIDED.bytes[0];
    }

    /** Each process must call this before it sends or receives a frame. */
    static void register()
    {
        CustomSerializerManager.registerCustomSerializer(Frame.class.getName(), new Plain());
    }

    /** Sends the bytes as they are, because the default serialization of Bolt, JRaft's RPC library, uses reflection. */
    private static final class Plain extends DefaultCustomSerializer
    {
        @Override
        public <T extends RequestCommand> boolean serializeContent(final T request, final InvokeContext context)
        {
            request.setContent(((Frame)((RpcRequestCommand)request).getRequestObject()).bytes());
            return true;
        }

        @Override
        public <T extends ResponseCommand> boolean serializeContent(final T response)
        {
            response.setContent(((Frame)((RpcResponseCommand)response).getResponseObject()).bytes());
            return true;
        }

        @Override
        public <T extends RequestCommand> boolean deserializeContent(final T request)
        {
            ((RpcRequestCommand)request).setRequestObject(new Frame(request.getContent()));
            return true;
        }

        @Override
        public <T extends ResponseCommand> boolean deserializeContent(final T response, final InvokeContext context)
        {
            ((RpcResponseCommand)response).setResponseObject(new Frame(response.getContent()));
            return true;
        }
    }
}

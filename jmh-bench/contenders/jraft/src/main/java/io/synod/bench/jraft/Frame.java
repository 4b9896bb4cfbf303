// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.jraft;

import com.alipay.remoting.CustomSerializerManager;
import com.alipay.remoting.DefaultCustomSerializer;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.rpc.RequestCommand;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;

/** What travels between client and leader, as bytes: commands one behind the other, or the answer to them. */
final class Frame
{
    /** A majority has them. */
    static final Frame DECIDED = new Frame(new byte[] {1});
    /** This member does not lead, or does not any more: perhaps a majority has them, perhaps not. */
    static final Frame UNKNOWN = new Frame(new byte[] {0});

    private final byte[] bytes;

    /** The bytes are not copied, and must not be changed. */
    Frame(final byte[] bytes)
    {
        this.bytes = bytes;
    }

    byte[] bytes()
    {
        return bytes;
    }

    boolean isDecided()
    {
        return bytes.length == 1 && bytes[0] == DECIDED.bytes[0];
    }

    /** To be called by each process before it sends or hears any. */
    static void register()
    {
        CustomSerializerManager.registerCustomSerializer(Frame.class.getName(), new Plain());
    }

    /** Bolt's usual serialization looks at the fields of each object. */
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

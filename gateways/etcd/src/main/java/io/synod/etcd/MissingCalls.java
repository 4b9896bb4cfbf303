// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.util.List;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;

/** Defines the calls that jetcd's classes lack: {@code LeaseLeases}, {@code AuthStatus} and {@code Downgrade}. */
final class MissingCalls
{
    static final String LEASES = "LeaseLeases";
    static final String STATUS = "AuthStatus";
    /** The messages of this call have no fields here, because it is always refused. */
    static final String DOWNGRADE = "Downgrade";

    private static final String LEASE = "LeaseStatus";
    private static final String REQUEST = "Request";
    private static final String ANSWER = "Response";
    private static final FileDescriptor FILE = file();

    private MissingCalls()
    {
    }

    private static FileDescriptor file()
    {
        final FileDescriptor known = ResponseHeader.getDescriptor().getFile();
        final FieldDescriptorProto.Builder header = message("header", 1, ResponseHeader.getDescriptor().getName());
        final FileDescriptorProto file = FileDescriptorProto.newBuilder().setName("missing.proto").setSyntax("proto3")
            .setPackage(known.getPackage()).addDependency(known.getName())
            .addMessageType(DescriptorProto.newBuilder().setName(LEASES + REQUEST))
            .addMessageType(DescriptorProto.newBuilder().setName(LEASE)
                .addField(field("ID", 1, FieldDescriptorProto.Type.TYPE_INT64)))
            .addMessageType(DescriptorProto.newBuilder().setName(LEASES + ANSWER).addField(header)
                .addField(message("leases", 2, LEASE).setLabel(Label.LABEL_REPEATED)))
            .addMessageType(DescriptorProto.newBuilder().setName(DOWNGRADE + REQUEST))
            .addMessageType(DescriptorProto.newBuilder().setName(DOWNGRADE + ANSWER))
            .addMessageType(DescriptorProto.newBuilder().setName(STATUS + REQUEST))
            .addMessageType(DescriptorProto.newBuilder().setName(STATUS + ANSWER).addField(header)
                .addField(field("enabled", 2, FieldDescriptorProto.Type.TYPE_BOOL))
                .addField(field("authRevision", 3, FieldDescriptorProto.Type.TYPE_UINT64))).build();
        try
        {
            return FileDescriptor.buildFrom(file, new FileDescriptor[]{known});
        }
        catch (final DescriptorValidationException ex)
        {
            throw new IllegalStateException("the messages that are missing are wrong", ex);
        }
    }

    private static FieldDescriptorProto.Builder message(final String name, final int number, final String type)
    {
        return field(name, number, FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(type);
    }

    private static FieldDescriptorProto.Builder field(
        final String name, final int number, final FieldDescriptorProto.Type type)
    {
        return FieldDescriptorProto.newBuilder().setName(name).setNumber(number).setType(type);
    }

    static ServerServiceDefinition addTo(
        final BindableService service,
        final String name,
        final ServerCalls.UnaryMethod<DynamicMessage, DynamicMessage> handler)
    {
        final ServerServiceDefinition generated = service.bindService();
        final String serviceName = generated.getServiceDescriptor().getName();
        final ServerServiceDefinition.Builder all = ServerServiceDefinition.builder(serviceName);
        generated.getMethods().forEach(all::addMethod);
        final var missing = MethodDescriptor.newBuilder(marshaller(name + REQUEST), marshaller(name + ANSWER))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(serviceName, name)).build();
        return all.addMethod(missing, ServerCalls.asyncUnaryCall(handler)).build();
    }

    private static MethodDescriptor.Marshaller<DynamicMessage> marshaller(final String message)
    {
        return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(FILE.findMessageTypeByName(message)));
    }

    private static DynamicMessage.Builder answer(final String name, final ResponseHeader header)
    {
        final Descriptor type = FILE.findMessageTypeByName(name + ANSWER);
        return DynamicMessage.newBuilder(type).setField(type.findFieldByName("header"), header);
    }

    static DynamicMessage leases(final ResponseHeader header, final List<Long> ids)
    {
        final Descriptor lease = FILE.findMessageTypeByName(LEASE);
        final DynamicMessage.Builder answer = answer(LEASES, header);
        ids.forEach(id -> answer.addRepeatedField(answer.getDescriptorForType().findFieldByName("leases"),
            DynamicMessage.newBuilder(lease).setField(lease.findFieldByName("ID"), id).build()));
        return answer.build();
    }

    static DynamicMessage authStatus(final ResponseHeader header, final boolean isEnabled, final long revision)
    {
        final DynamicMessage.Builder answer = answer(STATUS, header);
        final Descriptor type = answer.getDescriptorForType();
        return answer.setField(type.findFieldByName("enabled"), isEnabled)
            .setField(type.findFieldByName("authRevision"), revision).build();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd.http;

import java.util.List;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;

/**
 * Provides protobuf descriptors for converting etcd's messages to and from JSON. They add the fields and enum values
 * that jetcd's generated classes lack.
 */
final class MissingFields
{
    private static final FieldDescriptorProto.Type NUMBER = FieldDescriptorProto.Type.TYPE_INT64;
    private static final FieldDescriptorProto.Type BOOL = FieldDescriptorProto.Type.TYPE_BOOL;
    private static final FieldDescriptorProto.Type TEXT = FieldDescriptorProto.Type.TYPE_STRING;
    private static final FileDescriptor GENERATED = Compare.getDescriptor().getFile();
    private static final FileDescriptor FILE = file();

    private MissingFields()
    {
    }

    /** Returns the completed descriptor of a message. Its field numbers are unchanged. */
    static Descriptor withAll(final Descriptor message)
    {
        return message.getFile() == GENERATED ? FILE.findMessageTypeByName(message.getName()) : message;
    }

    private static FileDescriptor file()
    {
        final FileDescriptorProto.Builder file = GENERATED.toProto().toBuilder();
        final DescriptorProto.Builder compare =
            file.getMessageTypeBuilder(Compare.getDescriptor().getIndex()).addField(field("lease", 8, NUMBER)
                .setOneofIndex(Compare.getDescriptor().findFieldByName("value").getContainingOneof().getIndex()));
        compare.getEnumTypeBuilder(Compare.CompareTarget.getDescriptor().getIndex())
            .addValueBuilder().setName("LEASE").setNumber(4);
        file.getMessageTypeBuilder(WatchCreateRequest.getDescriptor().getIndex())
            .addAllField(List.of(field("watch_id", 7, NUMBER).build(),
                field("fragment", 8, BOOL).build()));
        file.getMessageTypeBuilder(WatchResponse.getDescriptor().getIndex())
            .addField(field("fragment", 7, BOOL));
        file.addMessageTypeBuilder().setName("UserAddOptions").addField(field("no_password", 1, BOOL));
        file.getMessageTypeBuilder(AuthUserAddRequest.getDescriptor().getIndex())
            .addField(field("options", 3, FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName("UserAddOptions"))
            .addField(field("hashedPassword", 4, TEXT));
        file.getMessageTypeBuilder(AuthUserChangePasswordRequest.getDescriptor().getIndex())
            .addField(field("hashedPassword", 3, TEXT));
        file.getEnumTypeBuilder(AlarmType.getDescriptor().getIndex()).addValueBuilder().setName("CORRUPT").setNumber(2);
        try
        {
            return FileDescriptor.buildFrom(
                file.build(), GENERATED.getDependencies().toArray(FileDescriptor[]::new));
        }
        catch (final DescriptorValidationException ex)
        {
            throw new IllegalStateException("the messages of etcd cannot be completed", ex);
        }
    }

    private static FieldDescriptorProto.Builder field(
        final String name, final int number, final FieldDescriptorProto.Type type)
    {
        return FieldDescriptorProto.newBuilder().setName(name).setNumber(number).setType(type)
            .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL);
    }
}

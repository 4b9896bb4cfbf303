// SPDX-License-Identifier: Apache-2.0
package io.synod.services.calls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;

import kotlin.metadata.internal.metadata.ProtoBuf;
import kotlin.metadata.internal.metadata.deserialization.Flags;
import kotlin.metadata.internal.metadata.jvm.JvmProtoBuf;
import kotlin.metadata.internal.protobuf.CodedInputStream;
import kotlin.metadata.internal.protobuf.ExtensionRegistryLite;

/**
 * What only Kotlin's compiler knows about a class: which values may be null, and the parameters of its primary
 * constructor. The compiler records that in the annotation {@code kotlin.Metadata}. A Java class has no members here.
 * <p>
 * This uses only the message classes of {@code kotlin-metadata-jvm}, which are plain Java and accept every version. Its
 * public API needs a recent {@code kotlin-stdlib} in Synod's class loader, and a {@code ServiceLoader} that a relocated
 * copy cannot use on the module path.
 */
final class KotlinClass
{
    record Parameter(String name, boolean hasDefault)
    {
    }

    private final String[] names;

    /** Null for a Java class, so that none of the library's classes is loaded. */
    private final ProtoBuf.Class message;

    KotlinClass(final Class<?> type)
    {
        final String data = String.join("", stringsOf(type, "d1"));
        names = stringsOf(type, "d2");
        message = data.startsWith("\0") ? parse(type, data) : null;
    }

    private static String[] stringsOf(final Class<?> type, final String element)
    {
        try
        {
            for (final Annotation each : type.getDeclaredAnnotations())
            {
                final Class<?> metadata = each.annotationType();
                if (metadata.getName().equals("kotlin.Metadata") && metadata.getMethod("k").invoke(each).equals(1))
                {
                    return (String[])metadata.getMethod(element).invoke(each);
                }
            }
            return new String[0];
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalArgumentException("Kotlin's metadata of " + type.getName() + " cannot be read: check " +
                "that kotlin-stdlib is on the class path", ex);
        }
    }

    private static ProtoBuf.Class parse(final Class<?> type, final String data)
    {
        // After its first character, each stands for a byte. A table of names comes before the class.
        final InputStream in = new ByteArrayInputStream(data.substring(1).getBytes(StandardCharsets.ISO_8859_1));
        try
        {
            JvmProtoBuf.StringTableTypes.parseDelimitedFrom(in, ExtensionRegistryLite.getEmptyRegistry());
            return ProtoBuf.Class.PARSER.parsePartialFrom(
                CodedInputStream.newInstance(in), ExtensionRegistryLite.getEmptyRegistry());
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException("Kotlin's metadata of " + type.getName() + " is malformed", ex);
        }
    }

    /** The parameters of the primary constructor. */
    List<Parameter> parameters()
    {
        return message == null ? List.of() : message.getConstructorList().stream()
            .filter(constructor -> !Flags.IS_SECONDARY.get(constructor.getFlags()))
            .flatMap(constructor -> constructor.getValueParameterList().stream())
            .map(each -> new Parameter(names[each.getName()], Flags.DECLARES_DEFAULT_VALUE.get(each.getFlags())))
            .toList();
    }

    Nulls ofProperty(final String name)
    {
        return message == null ? Nulls.UNKNOWN : message.getPropertyList().stream()
            .filter(property -> names[property.getName()].equals(name) && property.hasReturnType())
            .map(property -> Flags.IS_LATEINIT.get(property.getFlags()) ?
                nullsOf(property.getReturnType()).with(Nulls.Mark.NONE) : nullsOf(property.getReturnType()))
            .findFirst().orElse(Nulls.UNKNOWN);
    }

    Nulls ofParameter(final Method method, final int index)
    {
        // A function that takes a value class has a suffix after a hyphen.
        final String name = method.getName().split("-", 2)[0];
        return message == null ? Nulls.UNKNOWN : message.getFunctionList().stream()
            .filter(function -> names[function.getName()].equals(name))
            .filter(function -> function.getValueParameterCount() == method.getParameterCount())
            .map(function -> function.getValueParameter(index)).filter(ProtoBuf.ValueParameter::hasType)
            .map(parameter -> nullsOf(parameter.getType())).findFirst().orElse(Nulls.UNKNOWN);
    }

    /** A type parameter, or a type that comes from Java, says nothing unless it has a question mark. */
    private static Nulls nullsOf(final ProtoBuf.Type type)
    {
        final boolean isDefinite = type.hasClassName() && !type.hasFlexibleUpperBound();
        return new Nulls(type.getNullable() ? Nulls.Mark.NULLABLE : isDefinite ? Nulls.Mark.NOT_NULL : Nulls.Mark.NONE,
            type.getArgumentList().stream().map(each -> each.hasType() ? nullsOf(each.getType()) : Nulls.UNKNOWN)
                .toList());
    }
}

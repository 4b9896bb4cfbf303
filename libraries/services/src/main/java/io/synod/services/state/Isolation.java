// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.SnapshotFiles;
import io.synod.services.types.Origin;

/**
 * Decides whether a second instance of a class is harmless. It is if the code can reach only its own objects: no file,
 * socket or thread, and nothing mutable in a static field. Any code that is not known counts as harmful.
 */
public final class Isolation
{
    private static final Pattern HARMLESS_CODE = Pattern.compile(String.join("|",
        "java[.](math|time|text|nio[.]charset|lang[.](invoke|runtime))[.].*",
        "java[.]util[.](function|stream|regex|concurrent[.]atomic)[.].*",
        "java[.]lang[.](?!Class|Module|Process|Runtime$|Thread|InheritableThread)[^.]*",
        "java[.]util[.](?!Formatter|ServiceLoader|Timer)[^.]*",
        "java[.]util[.](zip[.](?!ZipFile)|concurrent[.](Concurrent|CopyOnWrite|TimeUnit)).*",
        "java[.]io[.](?!File|RandomAccessFile|Print|Console).*",
        "java[.]nio[.][^.]*",
        "(com[.]fasterxml[.]jackson|org[.]agrona[.]collections|org[.]slf4j)[.].*",
        "io[.]synod[.](Caller|ReplicatedStateMachine.Snapshot)",
        "io[.]synod[.]services[.](ManualState|Migration.Old|ServiceCallbacks|ServiceContext)"));

    private static final Pattern HARMLESS_CONSTANTS = Pattern.compile(
        "java[.]util[.](Comparator|regex[.]Pattern)|java[.]lang[.]System.Logger|org[.]slf4j[.]Logger|" +
        "com[.]fasterxml[.]jackson[.].*(Mapper|Reader|Writer)");

    private Isolation()
    {
    }

    /** Returns the first thing that two instances might share, such as "it uses java.nio.file.Files". */
    public static Optional<String> obstacleIn(final Class<?> type)
    {
        final Predicate<Class<?>> isUnknown = each -> !HARMLESS_CODE.matcher(each.getName()).matches();
        final Predicate<Class<?>> isOwn = each -> each != SnapshotFiles.class &&
            Origin.domainOf(each).equals(Origin.domainOf(type));
        return ClassReferences.from(List.of(type), isUnknown.and(isOwn)).stream().flatMap(code -> Stream.of(
                Stream.of("code that Synod cannot inspect").filter(any -> !code.isComplete),
                code.classes.stream().filter(isUnknown).filter(each -> !isOwn.test(each) || !isPlain(each))
                    .map(Class::getName),
                code.statics.stream().filter(field -> !isHarmless(field)).map(field ->
                    "the static field " + field.getDeclaringClass().getSimpleName() + "." + field.getName())))
            .flatMap(names -> names).findFirst().map(name -> "it uses " + name);
    }

    /** Whether a class has no native code, and is no enum that can hold state. */
    private static boolean isPlain(final Class<?> type)
    {
        try
        {
            return Stream.of(type.getDeclaredMethods()).noneMatch(method -> Modifier.isNative(method.getModifiers())) &&
                (!Enum.class.isAssignableFrom(type) ||
                Stream.of(type.getDeclaredFields()).allMatch(field -> field.isSynthetic() || isHarmless(field)));
        }
        catch (final LinkageError optionalDependency)
        {
            return false;
        }
    }

    private static boolean isHarmless(final Field shared)
    {
        return Modifier.isFinal(shared.getModifiers()) &&
            (Values.isLeafType(shared.getType()) || HARMLESS_CONSTANTS.matcher(shared.getType().getName()).matches());
    }

    /** Whether two new instances have equal fields, so that nothing has configured one of them. */
    public static boolean areAlike(final Object one, final Object other)
    {
        try
        {
            final Comparison comparison = Comparison.ofJson(Marks.NONE, () -> {});
            for (final Field field : Internals.fieldsOf(one.getClass()).toList())
            {
                if (!Modifier.isStatic(field.getModifiers()))
                {
                    comparison.check(Internals.reader(field).apply(one), Internals.reader(field).apply(other));
                }
            }
            return true;
        }
        catch (final IOException difference)
        {
            return false;
        }
    }
}

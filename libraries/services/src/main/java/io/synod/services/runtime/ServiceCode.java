// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.json.Schema;
import io.synod.services.state.InitialValues;
import io.synod.services.state.MigrationPlan;
import io.synod.services.state.StateTypes;
import io.synod.services.state.StaticFields;
import io.synod.services.types.Origin;

/** One set of a service's classes, the versions that it can run, and the code that it replaces. */
final class ServiceCode
{
    /** In an activation, the newest version that ran other classes. */
    private static final String REPLACES = Schema.SINCE_FORMAT_2 + "replaces";

    final ServiceClass type;
    int version = 1;
    int oldestVersion = 1;

    /** Whether a static field that changes stops the member. The code that this one replaces is exempt. */
    boolean isStrict;

    /** Both are null if this code replaces none. */
    ServiceCode previous;
    MigrationPlan migration;

    /** Null before the start, and unless this is a {@code ManualState}. */
    ManualVerifier manualVerifier;

    private final Function<Object, ?> factory;
    private final ReplicatedContext context;

    /** Stays in its initial state, unless it is a {@code ManualState}, of which there is only one instance. */
    private final Object first;
    private final InitialValues initialValues;

    /** Null before the start, and for a {@code ManualState}. */
    private StaticFields.Baseline statics;

    /** Why snapshots fail although this code runs a version of release 1.1.0; usually null. */
    private String unstorable;

    ServiceCode(final Class<?> service, final Function<Object, ?> factory, final ReplicatedContext context)
    {
        this.factory = factory;
        this.context = context;
        first = Objects.requireNonNull(factory.apply(context), "the factory must not return null");
        type = typeOf(service);
        initialValues = new InitialValues(type.stored, first);
    }

    private ServiceClass scan(final Class<?> service, final Origin.Basis basis)
    {
        return ServiceClass.of(context.binding, service, first.getClass(), this::instance, basis);
    }

    /** Classes that release 1.1.0 has accepted for their jar must still start, so that their data opens. */
    private ServiceClass typeOf(final Class<?> service)
    {
        try
        {
            return scan(service, Origin.Basis.PACKAGE);
        }
        catch (final IllegalArgumentException refused)
        {
            unstorable = refused.getMessage();
            return typeByJar(service, any -> {}, refused);
        }
    }

    /** Returns the classes as release 1.1.0 sees them. Throws {@code refusal} if that, or the check, fails too. */
    private ServiceClass typeByJar(
        final Class<?> service, final Consumer<ServiceClass> check, final RuntimeException refusal)
    {
        try
        {
            final ServiceClass byJar = scan(service, Origin.Basis.JAR);
            check.accept(byJar);
            return byJar;
        }
        catch (final IllegalArgumentException | SynodException likewise)
        {
            throw refusal;
        }
    }

    /** Returns the classes as an activated version stores them, or throws if this code cannot behave like it. */
    private ServiceClass typeOf(final int active, final Schema schema)
    {
        final Consumer<ServiceClass> check = each -> each.checkFits(active, typesIn(schema), version);
        try
        {
            check.accept(type);
            return type;
        }
        catch (final SynodException unfit)
        {
            // A new version must not carry on a refused class.
            if (!schema.has(Schema.SHAPES) || version > active && type.stored.refusal != null)
            {
                throw unfit;
            }
            final ServiceClass byJar = typeByJar(type.service.type, check, unfit);
            unstorable = unstorable == null ? type.stored.refusal : unstorable;
            return byJar;
        }
    }

    private static Schema typesIn(final Schema activated)
    {
        return activated.without(REPLACES::equals).without(InitialValues::isElement);
    }

    void start()
    {
        statics = type.state == null ? null : type.stored.constants.statics.baseline();
        manualVerifier = type.state == null ? new ManualVerifier(first, context, ManualVerifier::freeHeap) : null;
        if (previous != null)
        {
            previous.start();
        }
    }

    /** Throws if no snapshot can have the whole state, as after a change of a static field. */
    void checkConstants() throws IOException
    {
        if (unstorable != null)
        {
            throw new IOException(unstorable);
        }
        final String change = staticChange();
        if (change != null)
        {
            throw new IOException(change);
        }
    }

    /** Describes the static fields that have changed since the start; null if none has. */
    String staticChange()
    {
        final List<String> changes = statics == null ? List.of() : statics.changes();
        return changes.isEmpty() ? null : "in the service " + type.service.type.getSimpleName() + ", " +
            String.join(" and ", changes) + " changed after startup, and a snapshot would lose that: move it into " +
            "the state, or declare it transient if no result depends on it";
    }

    /** The warning for the status page; empty if there is none. */
    String note()
    {
        return manualVerifier == null ? "" : manualVerifier.note();
    }

    Class<?> implementation()
    {
        return first.getClass();
    }

    /** Whether the class implements an interface, and replaces one of its default methods. */
    boolean overrides(final Class<?> parent, final String method)
    {
        return parent.isInstance(first) && Stream.of(first.getClass().getMethods())
            .noneMatch(each -> each.getName().equals(method) && each.getDeclaringClass() == parent);
    }

    /** Returns an instance to run or to fill. */
    Object instance()
    {
        if (context.binding.manualType().isInstance(first))
        {
            return first;
        }
        final Object created = factory.apply(context);
        if (created == null || created == first || created.getClass() != first.getClass())
        {
            throw new IllegalArgumentException("the factory must return a new " + first.getClass().getName() +
                " on every call, as " + first.getClass().getSimpleName() + "::new does");
        }
        return created;
    }

    void replace(final ServiceCode replaced, final BiFunction<StateTypes, StateTypes, MigrationPlan> plans)
    {
        if (previous != null)
        {
            throw new IllegalArgumentException("a service replaces only one other: call replacing on that one too");
        }
        checkOrder(replaced, version);
        if (replaced.type.state == null && type.state != null)
        {
            throw new IllegalArgumentException("the previous version implements ManualState, so this one must too");
        }
        if (replaced.type.state != null && type.state == null && !overrides(context.binding.manualType(), "adopt"))
        {
            throw new IllegalArgumentException(first.getClass().getSimpleName() +
                " must implement ManualState.adopt, to take over the fields of the previous version");
        }
        migration = plans.apply(replaced.type.stored, type.stored);
        previous = replaced.in(context);
    }

    /** {@code replaced} may be null. */
    static void checkOrder(final ServiceCode replaced, final int version)
    {
        if (replaced != null && replaced.version >= version)
        {
            throw new IllegalArgumentException("version " + version + " cannot replace version " + replaced.version +
                ": call withVersion(" + (replaced.version + 1) + ") before replacing");
        }
    }

    private ServiceCode in(final ReplicatedContext other)
    {
        return copy(factory, other, previous == null ? null : previous.in(other));
    }

    private ServiceCode copy(
        final Function<Object, ?> instances, final ReplicatedContext other, final ServiceCode replaced)
    {
        final ServiceCode copy = new ServiceCode(type.service.type, instances, other);
        copy.version = version;
        copy.oldestVersion = oldestVersion;
        copy.migration = migration;
        copy.previous = replaced;
        return copy;
    }

    /** Returns code for a trial, which shares no instance with this code but the {@code ManualState} that runs. */
    @SuppressWarnings("ReferenceEquality")
    ServiceCode copyAfter(final int active, final ReplicatedContext other)
    {
        if (codeOf(active) == this)
        {
            return manualVerifier == null ? copy(factory, other, null) : this;
        }
        return copy(
            manualVerifier == null ? factory : manualVerifier.instances(), other, previous.copyAfter(active, other));
    }

    /** Why {@link #copyAfter} must not be called; empty if it may. */
    @SuppressWarnings("ReferenceEquality")
    Optional<String> obstacleToCopyAfter(final int active)
    {
        if (codeOf(active) == this)
        {
            return Optional.empty();
        }
        return manualVerifier != null && manualVerifier.instances() == null ?
            Optional.of("a second instance of " + first.getClass().getName() + " could do harm") :
            previous.obstacleToCopyAfter(active);
    }

    /** What the log stores with the activation of this code. */
    Schema schema()
    {
        return activationOf(type.schema);
    }

    /** What it would store for a version without shapes; null if such a version cannot have these classes. */
    Schema unshapedSchema()
    {
        return type.unshaped.fitsClasses() ? activationOf(type.unshaped.schema()) : null;
    }

    private Schema activationOf(final Schema types)
    {
        final Schema schema = initialValues.addTo(types);
        return previous == null ? schema : schema.with(REPLACES, Integer.toString(previous.version));
    }

    /** Returns this code or one that it replaces. */
    ServiceCode codeOf(final int active)
    {
        return previous != null && active <= previous.version ? previous.codeOf(active) : this;
    }

    /** The oldest version that this code, or one that it replaces, can run. */
    int oldestRunnable()
    {
        return Math.max(oldestVersion, previous == null ? 1 : previous.oldestRunnable());
    }

    /** Returns the encoding of an active version, or throws if no code here can behave like that version. */
    Encoding encodingOf(final int active, final Schema schema)
    {
        final ServiceCode code = codeOf(active);
        if (active == 0)
        {
            return code.type.encodingOf(code.type.schema);
        }
        if (active < oldestRunnable())
        {
            throw deletedTooEarly(active);
        }
        return code.typeOf(active, schema).encodingOf(typesIn(schema));
    }

    /** Throws if this code would start a field with another value; see {@link InitialValues#changedSince}. */
    void checkInitialValues(final int activated, final Schema schema, final Schema carried)
    {
        final List<String> fields =
            new InitialValues(typeOf(activated, schema).stored, first).changedSince(schema, carried);
        if (!fields.isEmpty())
        {
            throw new SynodException(Reason.INVALID_CONFIG, "the service " + type.service.type.getSimpleName() +
                " has another initial value for " + String.join(", ", fields) + " than version " + activated +
                " in the log: restore the old initializer, and assign the new value in onUpgrade of a new version");
        }
    }

    /** Throws unless this member migrates its state at an activation exactly if the others have. */
    @SuppressWarnings("ReferenceEquality")
    void checkActivation(final int from, final int to, final Schema schema)
    {
        final boolean hasMigrated = Integer.parseInt(schema.elements().getOrDefault(REPLACES, "0")) >= from;
        if (hasMigrated != (codeOf(from) != codeOf(to)))
        {
            throw hasMigrated ? deletedTooEarly(from) : new SynodException(Reason.INVALID_CONFIG, "version " + to +
                " was activated without a migration, but this code has one: give the migration a new version");
        }
    }

    private SynodException deletedTooEarly(final int needed)
    {
        return new SynodException(Reason.INVALID_CONFIG, "this member's log or snapshot needs version " + needed +
            " of the service " + type.service.type.getSimpleName() + ", whose code has been deleted: run a build " +
            "that has it until 'synod status' reports that it is no longer needed. A backup from that time " +
            "needs such a build too");
    }
}

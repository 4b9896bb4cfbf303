// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.synod.services.state.MigrationPlan;
import io.synod.services.state.MigrationRules;
import io.synod.services.state.OldObject;
import io.synod.services.state.StateTypes;

/**
 * Says how a service's state carries over to new classes; see {@link Service#replacing}.
 * <pre>{@code
 * new Migration()
 *     .rename("Account.owner", "holder")
 *     .remove("Account.fax")
 *     .set("Account.balance", account -> new Money(account.get("balance"), "EUR"))
 * }</pre>
 * A name is the simple name of a type ({@code Account}), a field or constant of a type ({@code Account.fax}), or a
 * field of the service's class ({@code accounts}). A field that keeps its name needs no rule, even if its numbers
 * become wider or it gets another class of collection. Functions must be deterministic, and have no side effects:
 * members also run them in trials.
 */
public final class Migration
{
    /** An object or record of the previous version. */
    public interface Old
    {
        /** Returns the simple name of its class. */
        String type();

        /**
         * Returns the value of a field, which is null if the field is. An object or record is an {@code Old}, an enum
         * constant is its name, and a class with a custom encoding is its JSON. A collection, or an array of objects,
         * is a new {@code List}, {@code Set} or {@code Map} of such values.
         *
         * @throws IllegalArgumentException if there is no such field.
         */
        @SuppressWarnings("TypeParameterUnusedInFormals") // The caller knows the old types, and the compiler cannot.
        <T> T get(String field);
    }

    private final Map<String, String> renamed = new HashMap<>();
    private final Set<String> removed = new HashSet<>();
    private final Map<String, Function<Old, ?>> computed = new HashMap<>();
    private Function<Object, ?> timers;

    /** Creates a migration without rules. */
    public Migration()
    {
    }

    /**
     * Renames a type, a field or an enum constant. Several constants may get the same name.
     *
     * @param newName a simple name, without its type.
     * @return this.
     */
    public Migration rename(final String oldName, final String newName)
    {
        requireFirstRule(oldName, renamed.containsKey(oldName) || removed.contains(oldName));
        if (newName.contains("."))
        {
            throw new IllegalArgumentException("the new name " + newName + " must be a simple name, without its type");
        }
        renamed.put(oldName, newName);
        return this;
    }

    /**
     * Drops a field with its data. For an enum constant or a subtype, it declares that the state no longer holds one.
     * While the state does, the version is not activated.
     *
     * @return this.
     */
    public Migration remove(final String oldName)
    {
        requireFirstRule(oldName, renamed.containsKey(oldName) || !removed.add(oldName));
        return this;
    }

    /**
     * Computes a field of the new version.
     *
     * @param value gets the old object that becomes the field's owner. Its result, and the items of collections in the
     *              result, may also be what {@link Old#get} returns.
     * @return this.
     */
    public Migration set(final String newName, final Function<Old, ?> value)
    {
        Objects.requireNonNull(value, "value must not be null");
        requireFirstRule(newName, computed.putIfAbsent(newName, value) != null);
        return this;
    }

    /**
     * Converts the payloads of pending timers, where the other rules cannot.
     *
     * @param payload gets an old payload as {@link Old#get} would return it. It returns null to cancel the timer.
     * @return this.
     */
    public Migration timers(final Function<Object, ?> payload)
    {
        requireFirstRule("timers", timers != null);
        timers = Objects.requireNonNull(payload, "payload must not be null");
        return this;
    }

    private static void requireFirstRule(final String name, final boolean hasRule)
    {
        Objects.requireNonNull(name, "the name must not be null");
        if (hasRule)
        {
            throw new IllegalArgumentException("the migration has two rules for " + name + ": remove one of them");
        }
    }

    MigrationPlan plan(final StateTypes from, final StateTypes to)
    {
        final Map<String, UnaryOperator<Object>> functions = new HashMap<>();
        computed.forEach((name, function) -> functions.put(name, owner -> function.apply(new View(owner, from))));
        return new MigrationPlan(from, to, new MigrationRules(Map.copyOf(renamed), Set.copyOf(removed), functions,
            timers == null ? null : payload -> timers.apply(new View(payload, from).show(payload))));
    }

    static final class View extends OldObject implements Old
    {
        View(final Object instance, final StateTypes types)
        {
            super(instance, types);
        }

        @Override
        protected OldObject wrap(final Object other, final StateTypes types)
        {
            return new View(other, types);
        }

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        public <T> T get(final String field)
        {
            return (T)valueOf(field);
        }
    }
}

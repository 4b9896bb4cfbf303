// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Arrays;
import java.util.Objects;

import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;

/** A condition of a {@link Txn}, on one key or on every key of a range. */
public final class Condition
{
    /** What to compare. */
    public enum Property
    {
        /** The value, byte by byte. Never true for a missing key. */
        VALUE,
        /** How often the key was set since it was created; 0 for a missing key. */
        VERSION,
        /** The revision at which the key was created; 0 for a missing key. */
        CREATED,
        /** The revision at which the key was last set; 0 for a missing key. */
        REVISION,
        /** Id of the lease of the key; 0 for none. */
        LEASE
    }

    /** How to compare. */
    public enum Relation
    {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL;

        boolean isMet(final int order)
        {
            return this == EQUAL ? order == 0 : this == NOT_EQUAL ? order != 0 :
                this == GREATER ? order > 0 : order < 0;
        }
    }

    private static final Property[] PROPERTIES = Property.values();
    private static final Relation[] RELATIONS = Relation.values();

    final KeyRange range;
    private final Property property;
    private final Relation relation;
    private final long number;
    /** Null if a number is compared. */
    private final byte[] value;

    private Condition(
        final KeyRange range, final Property property, final Relation relation, final long number, final byte[] value)
    {
        this.range = range;
        this.property = property;
        this.relation = relation;
        this.number = number;
        this.value = value;
    }

    /** The key exists. */
    public static Condition exists(final String key)
    {
        return of(KeyRange.of(key), Property.VERSION, Relation.GREATER, 0);
    }

    /** The key does not exist. */
    public static Condition isMissing(final String key)
    {
        return of(KeyRange.of(key), Property.VERSION, Relation.EQUAL, 0);
    }

    /** The key exists and has this value. */
    public static Condition hasValue(final String key, final byte[] value)
    {
        return ofValue(KeyRange.of(key), Relation.EQUAL, value);
    }

    /**
     * The key was not changed since a revision.
     *
     * @param revision the {@link KeyValue#revision} of the key when you read it.
     */
    public static Condition isUnchanged(final String key, final long revision)
    {
        return of(KeyRange.of(key), Property.REVISION, Relation.EQUAL, revision);
    }

    /**
     * Compares a number with a property of the keys.
     *
     * @param range the keys to test; the condition must be true for each. If the range contains no keys, the condition
     *     is evaluated as for a missing key.
     * @param property any but {@link Property#VALUE}.
     */
    public static Condition of(
        final KeyRange range, final Property property, final Relation relation, final long number)
    {
        Objects.requireNonNull(range, "range must not be null");
        Objects.requireNonNull(property, "property must not be null");
        Objects.requireNonNull(relation, "relation must not be null");
        if (property == Property.VALUE)
        {
            throw new IllegalArgumentException("a value is compared with bytes: use ofValue");
        }
        return new Condition(range, property, relation, number, null);
    }

    /** Compares bytes with the value of each key of a range. */
    public static Condition ofValue(final KeyRange range, final Relation relation, final byte[] value)
    {
        Objects.requireNonNull(range, "range must not be null");
        Objects.requireNonNull(relation, "relation must not be null");
        Objects.requireNonNull(value, "value must not be null");
        return new Condition(range, Property.VALUE, relation, 0, value.clone());
    }

    /** Whether the condition is true for a key that exists. */
    boolean isMet(final Version key)
    {
        return relation.isMet(switch (property)
        {
            case VALUE -> Arrays.compareUnsigned(key.value(), value);
            case VERSION -> Long.compare(key.number(), number);
            case CREATED -> Long.compare(key.created(), number);
            case REVISION -> Long.compare(key.revision(), number);
            case LEASE -> Long.compare(key.lease(), number);
        });
    }

    boolean isMetWithoutKey()
    {
        return property != Property.VALUE && relation.isMet(Long.compare(0, number));
    }

    void write(final FieldWriter out)
    {
        out.writeByte(property.ordinal());
        out.writeByte(relation.ordinal());
        out.writeLong(number);
        out.writeBytes(value);
        range.write(out);
    }

    static Condition read(final MessageReader in)
    {
        final int property = in.readByte();
        final int relation = in.readByte();
        final long number = in.readLong();
        final byte[] value = in.readBytesOrNull();
        if (property < 0 || property >= PROPERTIES.length || relation < 0 || relation >= RELATIONS.length ||
            PROPERTIES[property] == Property.VALUE && value == null)
        {
            throw new MalformedMessageException("a condition of kind " + property + ", " + relation +
                " is not known to this release");
        }
        return new Condition(KeyRange.read(in), PROPERTIES[property], RELATIONS[relation], number, value);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.util.List;

/** Starts each encoded value. Snapshots store the ordinals. */
enum Tag
{
    NULL,
    /** The number of an object that has been met before. */
    REFERENCE,
    /** The index of a field of the root that holds the next value. So a restore finds that field's initializer. */
    ROOT_FIELD,
    /** A class's number, at its first use its name and its fields' names, the values, and a record's trailer. */
    OBJECT,
    /** The names of an enum and of its constant. */
    CONSTANT,
    /** The name of a class with a custom encoding, and its JSON. */
    CUSTOM,
    /** The length, and the items. */
    ARRAY,
    /** The length, and the bytes. */
    BYTES,
    /** A {@link Container}, the number of its items, and the items. */
    CONTAINER,
    BOOLEAN, BYTE, SHORT, CHAR, INT, LONG, FLOAT, DOUBLE, STRING, BIG_INTEGER, BIG_DECIMAL, ID, INSTANT,
    /** The name of a class of the JDK, such as {@code LocalDate}, and its text. */
    TEXT,
    /** Like {@link #OBJECT}, for an immutable instance of a value class. It gets no number. */
    VALUE,
    /** Like {@link #CUSTOM}, for an object that {@link CustomObjects#mayChange}. These are numbered separately. */
    NUMBERED_CUSTOM,
    /** The number of such an object that has been met before. */
    CUSTOM_REFERENCE,
    /** The name of a class with a rule, and its parts. One that is refilled gets a number. */
    PARTS,
    /** Like {@link #PARTS}, for one that is not refilled. It is numbered like {@link #NUMBERED_CUSTOM}. */
    NUMBERED_PARTS,
    /** The service's context, which a helper object holds. */
    CONTEXT;

    static final List<Tag> ALL = List.of(values());

    /** The trailer of a record that contains nothing mutable. It is written again wherever it occurs. */
    static final int UNNUMBERED = 0;

    /** The trailer of a record that gets the next number. */
    static final int NUMBERED = 1;

    /** Plus its number, the trailer of a record in a cycle, which has been completed inside itself. */
    static final int REPEATED = 2;
}

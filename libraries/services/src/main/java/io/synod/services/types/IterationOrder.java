// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

/** Tells the collections that a restore keeps in order from hash tables, whose order depends on their history. */
public final class IterationOrder
{
    /** Follows the name of a hash table's class in a message. */
    public static final String REFUSAL = ", whose iteration order can differ between members: " +
        "use a linked or sorted class, such as LinkedHashMap, TreeMap, LinkedHashSet or TreeSet";

    private IterationOrder()
    {
    }

    /** Whether a collection or map iterates in an order that depends only on the operations that have built it. */
    public static boolean isDefined(final Object value)
    {
        return JdkCollections.hasDefinedOrder(value) || isLinkedOrSorted(value.getClass());
    }

    /** Libraries often inherit a spliterator that does not report their order. */
    static boolean isLinkedOrSorted(final Class<?> type)
    {
        return !Shapes.isOfJdk(type) &&
            (type.getSimpleName().contains("Linked") || Conventions.method(type, "comparator") != null);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.Scalars;

/** Restores a {@link Container}. */
@SuppressWarnings("unchecked")
final class ContainerAssembly extends Assembly
{
    private static final Place ANYTHING = new Place(TypeFactory.unknownType());

    final Container kind;

    /** The field that holds it, for messages. */
    StoredField field;

    private final Object target;
    private final List<Place> places;
    private final boolean isNeededEarly;

    /** Null if each item goes straight into the target. */
    private final List<Object> items;
    private Object key;

    /** {@code target} is null if the kind is not mutable. */
    ContainerAssembly(
        final Container kind, final Object target, final Place place, final int count, final boolean isNeededEarly)
    {
        super(count);
        this.kind = kind;
        this.target = target;
        this.isNeededEarly = isNeededEarly;
        places = placesIn(place.type());
        Input.require(count % places.size() == 0);
        final boolean isDirect = target != null && kind != Container.CUSTOM && kind != Container.ANY &&
            (!kind.inspectsItems() || Values.isLeafType(places.get(0).type().getRawClass()));
        items = isDirect ? null : new ArrayList<>();
        if (isDirect)
        {
            clear();
        }
    }

    private List<Place> placesIn(final JavaType type)
    {
        if (kind.isView())
        {
            return List.of(new Place(kind == Container.ARRAY_AS_LIST ?
                TypeFactory.defaultInstance().constructArrayType(type.getContentType()) : type));
        }
        if (type.isMapLikeType())
        {
            return List.of(new Place(type.getKeyType()), new Place(type.getContentType()));
        }
        return List.of(Scalars.isAtomic(type.getRawClass()) ? ANYTHING :
            new Place(type.isContainerType() ? type.getContentType() : type.containedTypeOrUnknown(0)));
    }

    /** Whether to call {@link #fill} at the end. In a cycle, a key may lack the fields of its hash code until then. */
    boolean isFilledLater()
    {
        return target != null && items != null && !isNeededEarly;
    }

    @Override
    boolean needsCompleteItems()
    {
        return isNeededEarly || kind == Container.SET_OF || kind == Container.MAP_OF;
    }

    @Override
    Place place()
    {
        return places.get(index % places.size());
    }

    @Override
    void accept(final Object item)
    {
        if (items == null)
        {
            add(index, item);
        }
        else
        {
            items.add(item);
        }
    }

    @Override
    Object finish() throws IOException
    {
        if (target == null)
        {
            return kind.build(items);
        }
        if (!isFilledLater())
        {
            fill(() -> {});
        }
        return target;
    }

    void fill(final Progress progress) throws IOException
    {
        // A view of a collection that has been filled is complete already.
        if (items != null && !hasItemsInOrder())
        {
            clear();
            for (int i = 0; i < count; i++)
            {
                progress.onStep();
                add(i, items.get(i));
            }
        }
        if (kind.contentsOf(target).size() != count / places.size())
        {
            throw new StateException("some of its keys are equal: in a migration, merge their entries with set(...); " +
                "otherwise do not change an object while it is a key");
        }
    }

    /** Fails if a changed comparator, or a changed key, has moved the items. */
    void checkOrder()
    {
        if (!kind.isUnordered(target) && !hasItemsInOrder())
        {
            throw new StateException("its items come back in another order: do not change what a comparator reads " +
                "while an item is in the collection, and change a comparator only with Service.replacing");
        }
    }

    private boolean hasItemsInOrder()
    {
        final Items present = new Items(Container.ANY, target, null);
        return present.count == count && items.stream().allMatch(item -> Values.isSame(item, present.next()));
    }

    private void clear()
    {
        if (target instanceof Map<?, ?> map)
        {
            map.clear();
        }
        else if (target instanceof Collection<?> collection)
        {
            collection.clear();
        }
    }

    private void add(final int position, final Object item)
    {
        if (places.size() == 2 && position % 2 == 0)
        {
            key = item;
        }
        else if (places.size() == 2)
        {
            ((Map<Object, Object>)target).put(key, item);
        }
        else
        {
            switch (kind)
            {
                case ATOMIC_LONG -> ((AtomicLong)target).set((Long)item);
                case ATOMIC_INTEGER -> ((AtomicInteger)target).set((Integer)item);
                case ATOMIC_BOOLEAN -> ((AtomicBoolean)target).set((Boolean)item);
                default -> ((Collection<Object>)target).add(item);
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.JavaType;

/** The parts of a table are lists: the rows, the columns and the values of its cells. */
final class Tables implements Rule
{
    private final Method rowMap;
    private final Method clear;
    private final Method put;

    Tables(final Class<?> type)
    {
        rowMap = Conventions.method(type, "rowMap");
        clear = Conventions.method(type, "clear");
        put = Conventions.method(type, "put", Object.class, Object.class, Object.class);
    }

    @Override
    public List<JavaType> parts(final JavaType declared)
    {
        return IntStream.range(0, 3).mapToObj(declared::containedTypeOrUnknown).map(Conventions::listOf).toList();
    }

    @Override
    public List<Object> split(final Object value)
    {
        final List<Object> rows = new ArrayList<>();
        final List<Object> columns = new ArrayList<>();
        final List<Object> values = new ArrayList<>();
        final Map<?, ?> byRow = (Map<?, ?>)Conventions.call(rowMap, value);
        byRow.forEach((row, cells) -> ((Map<?, ?>)cells).forEach((column, cell) ->
        {
            rows.add(row);
            columns.add(column);
            values.add(cell);
        }));
        return List.of(rows, columns, values);
    }

    @Override
    public boolean refills()
    {
        return true;
    }

    @Override
    public Object join(final Object target, final List<Object> parts)
    {
        Conventions.call(clear, target);
        final Iterator<?> columns = ((List<?>)parts.get(1)).iterator();
        final Iterator<?> values = ((List<?>)parts.get(2)).iterator();
        ((List<?>)parts.get(0)).forEach(row -> Conventions.call(put, target, row, columns.next(), values.next()));
        return target;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.util.List;

import com.fasterxml.jackson.databind.JavaType;

/** Takes the instances of a class apart through its public methods, and puts them together again. */
public interface Rule
{
    /** The types of the parts of a value that has been declared with this type. */
    List<JavaType> parts(JavaType declared);

    /** Throws {@link IllegalArgumentException} if members might disagree on the parts. */
    List<Object> split(Object value);

    /** Whether {@link #join} fills a mutable instance. Otherwise it creates one. */
    boolean refills();

    /** Returns a value with these parts. {@code target} is the instance to clear and fill, or null if none is. */
    Object join(Object target, List<Object> parts);
}

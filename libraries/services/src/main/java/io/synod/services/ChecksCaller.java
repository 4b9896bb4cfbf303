// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@link Command} or {@link Query} of a service's interface that decides what its caller may do. Only such a
 * method can use {@link ServiceContext#caller}, and clients whose credentials have a prefix can call only such methods.
 * Adding this annotation needs a new {@linkplain Service#withVersion version}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ChecksCaller
{
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Lists, on a service's interface, the types of the events that it passes to {@link ServiceContext#emit}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Emits
{
    /** Returns records, or sealed interfaces of records. */
    Class<?>[] value();
}

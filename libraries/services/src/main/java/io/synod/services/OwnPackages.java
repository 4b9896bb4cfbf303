// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names packages of the application that do not start like the service's own, as {@code com.example} or {@code bank}
 * do. Synod takes any other package for a library's, whatever jar it is in: it refuses a {@code transient} field there,
 * because that may hold data, and does not check its static fields. On the service's interface, this applies to calls
 * and to the state. On its class, it applies to the state and to timers.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface OwnPackages
{
    /** The names of the packages. Each includes its subpackages. */
    String[] value();
}

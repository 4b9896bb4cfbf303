// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the {@link Adapter}s of a service. On its interface, they apply to calls and to the state. On its class, they
 * apply to the state and to timers.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Adapters
{
    /** The adapters, at most one for each class. */
    @SuppressWarnings("rawtypes") // The class literal of a generic adapter is raw.
    Class<? extends Adapter>[] value();
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that is public only so that other Synod packages can use it. Applications must not use it: any release may
 * change or remove it. On a package or a type, the annotation covers everything inside.
 * <p>
 * Every public type without this annotation is API, and is listed in {@code docs/reference/api.md}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PACKAGE, ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface Internal
{
}

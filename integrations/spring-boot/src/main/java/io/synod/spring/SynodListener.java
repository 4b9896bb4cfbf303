// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a method of a singleton bean for every command, in log order, while the application context is running:
 * <pre>{@code
 * @SynodListener(name = "billing")
 * void onOrder(Order order) { ... }
 * }</pre>
 * The method returns {@code void} and has one parameter: the value {@code T}, or a {@link io.synod.Message} of it,
 * which adds the sequence and the time. The bean of type {@code Codec<T>} decodes the commands. {@code String} and
 * {@code byte[]} need no such bean.
 * <p>
 * Each method has a dedicated thread. If the method or the codec throws, the listener stops at that command, logs the
 * exception, and the health indicator reports {@code DOWN}. No command is skipped.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SynodListener
{
    /**
     * The name under which the cluster saves the listener's position, so that it resumes there after a restart. Each
     * running instance of an application needs a different name; {@code ${...}} placeholders are resolved.
     *
     * @return the name, or an empty string for a listener that saves no position.
     */
    String name() default "";

    /**
     * Where the listener starts if it has no saved position.
     *
     * @return the start.
     */
    From from() default From.BEGINNING;

    /** The start of a listener that has no saved position. */
    enum From
    {
        /** The oldest retained command. */
        BEGINNING,
        /** The end of the log. Application startup waits for a leader, and fails if there is none for 30 seconds. */
        NOW
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a method of a singleton bean for every record of a topic, or every command of a log, while the application
 * context is running:
 * <pre>{@code
 * @SynodListener(topic = "orders", group = "billing")
 * void onOrder(Order order) { ... }
 * }</pre>
 * The method returns {@code void} and has one parameter. For a log, the parameter is the value {@code T} or a {@link
 * io.synod.Message} of it. For a topic, it is {@code T}, a {@link io.synod.topics.TopicRecord} of it, or, to receive
 * batches, a {@code List} of either. {@link SynodTemplate#codec} describes how values are decoded.
 * <p>
 * Each method has dedicated threads, which keep the JVM alive. If the method or the codec throws, the
 * {@link #errorPolicy} applies. {@code ${...}} placeholders are resolved in all text attributes.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SynodListener
{
    /**
     * The topic to read. It needs a {@link #group} or {@link #options}.
     *
     * @return the topic's name, or an empty string to read a log.
     */
    String topic() default "";

    /**
     * The consumer group. Its listeners in all instances of the application share the partitions of the topic.
     *
     * @return the group's name.
     */
    String group() default "";

    /**
     * The number of threads for a topic. Each partition is handled by one thread at a time.
     *
     * @return a number from 1 to 64, or an empty string for 1.
     */
    String concurrency() default "";

    /**
     * The maximum number of records in one call of a method that takes a {@code List}.
     *
     * @return a positive number, or an empty string for 500.
     */
    String maxBatch() default "";

    /**
     * The {@link io.synod.topics.ConsumerOptions} bean of a topic listener, instead of a {@link #group}. Any other
     * attribute that is set overrides the bean's value.
     *
     * @return the bean's name.
     */
    String options() default "";

    /**
     * The {@link io.synod.ErrorPolicy} bean. Without one, the listener stops at the first record that fails, and the
     * health indicator reports {@code DOWN}.
     *
     * @return the bean's name.
     */
    String errorPolicy() default "";

    /**
     * The named log to read.
     *
     * @return the log's name, or an empty string for the main log.
     */
    String log() default "";

    /**
     * The name under which a log saves the listener's position, so that the listener resumes there after a restart.
     * Each running instance of an application needs a different name.
     *
     * @return the name, or an empty string for a listener that saves no position.
     */
    String name() default "";

    /**
     * Where the listener starts if it has no saved position.
     *
     * @return the start.
     */
    From from() default From.DEFAULT;

    /** The start of a listener that has no saved position. */
    enum From
    {
        /**
         * {@link #BEGINNING} for a log. For a topic, the start of its {@link SynodListener#options}, which is
         * {@link #OLDEST} unless they set another.
         */
        DEFAULT,
        /** The first command or record. The listener stops if retention has deleted it. */
        BEGINNING,
        /** The oldest command or record that retention has kept. */
        OLDEST,
        /** The end of the log. Application startup waits for a leader, and fails if there is none for 30 seconds. */
        NOW
    }
}

// SPDX-License-Identifier: Apache-2.0
package edu.umd.cs.findbugs.annotations;

/** ZooKeeper's server classes have this annotation, but none of its jars does. The compiler warns if it is missing. */
public @interface SuppressFBWarnings
{
    String[] value() default {};

    String justification() default "";
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

/**
 * A period in which a JVM stopped all its threads, from the request until they ran again. The operation has the JVM's
 * name for it, such as that of a garbage collection.
 */
public record Safepoint(String process, String operation, Span span)
{
}

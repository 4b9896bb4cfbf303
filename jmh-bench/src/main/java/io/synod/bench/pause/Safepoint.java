// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

/**
 * A time in which a JVM stopped all its threads, from the request until they ran again. The operation is named as the
 * JVM names it; a garbage collection is one.
 */
public record Safepoint(String process, String operation, Span span)
{
}

// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import io.synod.Consistency;

/**
 * The result of a call.
 *
 * @param value    what the method has returned; null for a void method.
 * @param sequence a command's position in the log, for {@link Consistency#atLeast}. For a query, it is the last command
 *                 that the state included, or 0 if there was none.
 * @param <R>      the method's return type.
 */
public record Result<R>(R value, long sequence)
{
}

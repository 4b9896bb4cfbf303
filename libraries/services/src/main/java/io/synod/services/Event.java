// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

/**
 * An event that a service has emitted.
 *
 * @param value    the event.
 * @param position identifies the event. Positions increase, and are the same on all members. Pass one to {@link
 *                 ServiceClient#listen(String, long, Class, Consumer)} to resume after this event.
 * @param <E>      the type of the event.
 */
public record Event<E>(E value, long position)
{
}

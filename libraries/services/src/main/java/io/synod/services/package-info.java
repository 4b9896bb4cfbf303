// SPDX-License-Identifier: Apache-2.0
/**
 * Typed services: an interface with commands and queries, and a plain class that implements it on every member. Start
 * with {@link io.synod.services.Service}.
 * <dl>
 * <dt>For most applications</dt>
 * <dd>{@link Adapter}, {@link Adapters}, {@link ChecksCaller}, {@link Command}, {@link Emits}, {@link Event},
 * {@link EventStream}, {@link ManualState}, {@link Migration}, {@link Presence}, {@link Query}, {@link Result},
 * {@link Service}, {@link ServiceCallbacks}, {@link ServiceClient}, {@link ServiceContext}</dd>
 * <dt>Advanced</dt>
 * <dd>{@link OwnPackages}, {@link ServiceRequests}</dd>
 * </dl>
 * May import: the packages below this one, Jackson, and {@code io.synod}. They reach the types of this package only
 * through {@code ApiBinding}.
 */
package io.synod.services;

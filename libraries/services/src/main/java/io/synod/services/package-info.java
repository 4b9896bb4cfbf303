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
 * May import: {@code io.synod.services.calls},
 * {@code io.synod.services.json}, {@code io.synod.services.events}, {@code io.synod.services.state},
 * {@code io.synod.services.types}, Jackson, and {@code io.synod}.
 */
package io.synod.services;

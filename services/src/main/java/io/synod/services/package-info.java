// SPDX-License-Identifier: Apache-2.0
/**
 * Typed services: an interface with commands and queries, and a plain class that implements it on every member. Start
 * with {@link io.synod.services.Service}.
 *
 * <p>May import: {@code io.synod.services.json}, {@code io.synod.services.events}, Jackson, and {@code io.synod}.
 */
package io.synod.services;

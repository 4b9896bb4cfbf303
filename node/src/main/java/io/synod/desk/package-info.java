// SPDX-License-Identifier: Apache-2.0
/**
 * Contains one released class, the limits for clients. Clients are served by {@code io.synod.server}. May import:
 * protocol.
 */
package io.synod.desk;

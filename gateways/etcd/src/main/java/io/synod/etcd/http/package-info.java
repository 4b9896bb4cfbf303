// SPDX-License-Identifier: Apache-2.0
/**
 * Serves the etcd API as JSON over HTTP, on the same port as gRPC.
 *
 * <pre>
 *   SharedPort --first bytes--&gt; gRPC
 *              --&gt; HttpCalls --Routes, JsonMessages--&gt; a channel to the same services
 * </pre>
 *
 * May import: gRPC, Netty and etcd's messages, nothing of Synod.
 */
@Internal
package io.synod.etcd.http;

import io.synod.annotation.Internal;

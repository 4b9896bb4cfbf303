// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import io.etcd.jetcd.api.ResponseHeader;

import io.synod.store.Store;

/** Builds the header that every response carries. */
record Headers(ClusterView cluster, Store store)
{
    ResponseHeader at(final long revision)
    {
        return ResponseHeader.newBuilder().setClusterId(cluster.clusterId()).setMemberId(cluster.memberId())
            .setRevision(revision).setRaftTerm(cluster.term()).build();
    }

    /** Returns a header for responses that do not depend on a revision. */
    ResponseHeader now()
    {
        return at(newest());
    }

    /** The newest revision that this gateway knows. An empty store is at 1. */
    long newest()
    {
        return Math.max(1, store.lastRevision());
    }
}

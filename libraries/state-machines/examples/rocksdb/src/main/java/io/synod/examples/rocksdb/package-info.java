// SPDX-License-Identifier: Apache-2.0
/**
 * An example of a state machine that keeps its state in RocksDB; see {@code docs/programming/state-on-disk.md}.
 * May import: the public API.
 */
package io.synod.examples.rocksdb;

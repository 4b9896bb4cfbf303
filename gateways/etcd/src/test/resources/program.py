# SPDX-License-Identifier: Apache-2.0
# A program with Debian's python3-etcd3. It prints what it sees; SideBySideTest compares that on Synod and on an etcd.
import sys

import etcd3

client = etcd3.client(host='127.0.0.1', port=int(sys.argv[1]), timeout=20)
events, cancel = client.watch_prefix('py/')


def show(*things):
    print(*[thing.decode() if isinstance(thing, bytes) else thing for thing in things])


client.put('py/a', '1')
client.put('py/b', '2')
value, meta = client.get('py/a')
show(value, meta.key, meta.version, meta.mod_revision - meta.create_revision)
show(client.get('py/missing')[0])
show(*[value for value, meta in client.get_prefix('py/', sort_order='descend')])
show(client.replace('py/a', '1', '3'), client.replace('py/a', '1', '4'), client.put_if_not_exists('py/a', '5'))
show(client.transaction(
    compare=[client.transactions.version('py/a') == 2],
    success=[client.transactions.put('py/c', '6'), client.transactions.get('py/a')],
    failure=[])[0])
lease = client.lease(100)
client.put('py/leased', 'x', lease)
show(lease.remaining_ttl <= 100, lease.granted_ttl, *lease.keys)
show([answer.TTL for answer in lease.refresh()])
lease.revoke()
show(client.delete('py/b'), client.delete('py/b'))
for event in range(7):
    event = next(events)
    show(type(event).__name__, event.key, event.value)
cancel()
# These leases stay, and must not expire while later tests compare revisions.
with client.lock('py-lock', ttl=3600) as lock:
    show(lock.is_acquired())
show(client.lock('py-lock', ttl=3600).acquire(timeout=20))
try:
    client.get('py/a', revision=1)
except Exception as error:
    show(type(error).__name__)

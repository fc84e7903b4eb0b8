"""
What Patroni, which keeps PostgreSQL clusters available, does with its store when that is etcd. Arguments: host:port, and
the name and password of a user where there are users. Prints one line of JSON.
"""
import json
import sys
import time

from patroni.dcs import get_dcs

login = {'username': sys.argv[2], 'password': sys.argv[3]} if len(sys.argv) > 2 else {}


def member(name):
    return get_dcs({
        'etcd3': {'host': sys.argv[1], **login},
        'scope': 'demo', 'namespace': '/service/', 'name': name, 'ttl': 30, 'loop_wait': 10, 'retry_timeout': 10,
    })


def once(store, holds):
    """The cluster as that member sees it, once it does: each follows the store by a watch."""
    for _ in range(200):
        cluster = store.get_cluster()
        if holds(cluster):
            return cluster
        time.sleep(0.05)
    raise TimeoutError('a change does not arrive')


one, two = member('one'), member('two')
seen = {'initialize': [bool(one.initialize(sysid='7')), bool(two.initialize(sysid='8'))]}
for store, name in ((one, 'one'), (two, 'two')):
    assert store.touch_member({'conn_url': 'postgres://' + name, 'state': 'running', 'role': 'replica'})
seen['leader'] = [bool(one.attempt_to_acquire_leader()), bool(two.attempt_to_acquire_leader())]
seen['config'] = one.set_config_value(json.dumps({'ttl': 30}))
cluster = once(two, lambda seen: seen.config is not None and len(seen.members) == 2)
seen['seen by the other'] = [cluster.leader.name, sorted(m.name for m in cluster.members), cluster.config.data]
seen['update'] = one.update_leader(cluster, 100)
seen['failover'] = two.manual_failover('one', 'two', site=None)
seen['hand over'] = [
    one.delete_leader(once(one, lambda seen: seen.leader is not None).leader),
    bool(two.attempt_to_acquire_leader()),
]
seen['next leader'] = once(one, lambda seen: seen.leader is not None and seen.leader.name != 'one').leader.name
print(json.dumps(seen))

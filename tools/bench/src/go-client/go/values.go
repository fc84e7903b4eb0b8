// Workloads on large and on small values.

package main

import (
	"cmp"
	"context"
	"fmt"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	etcd "go.etcd.io/etcd/client/v3"
)

const largeValues = 100

func putAsJSON(ctx context.Context, s *session) error {
	count := s.scaled(3000)
	err := inParallel(count, 16, func(i int) error {
		request := map[string][]byte{"key": []byte("/json"), "value": []byte(valueOf(i, 16))}
		_, err := callGateway(ctx, s, "/v3/kv/put", request)
		return err
	})
	return cmp.Or(err, checkWriteCount(ctx, s.client, "/json", count))
}

func putLarge(ctx context.Context, s *session) error {
	count := s.scaled(largeValues)
	err := inParallel(count, 8, func(i int) error {
		return put(ctx, s.client, fmt.Sprint("/large/", i), valueOf(i, mebibyte))
	})
	return cmp.Or(err, checkKeyCount(ctx, s.client, "/large/", count))
}

func getLarge(ctx context.Context, s *session) error {
	count := s.scaled(largeValues)
	return inParallel(3*count, 8, func(i int) error {
		return checkGet(ctx, s.client, fmt.Sprint("/large/", i%count), valueOf(i%count, mebibyte))
	})
}

func putToWatchers(ctx context.Context, s *session) error {
	const key, size, watchers = "/watched", 100_000, 20
	count, results := s.scaled(100), make(chan error, watchers)
	for _, client := range s.pool[:watchers] {
		watch := client.Watch(ctx, key, etcd.WithCreatedNotify())
		if first := <-watch; !first.Created {
			return fmt.Errorf("the watcher was not created: %v", first.Err())
		}
		go func() {
			results <- checkEvents(watch, count, func(i int, event *etcd.Event) error {
				return checkEqual("event has the written value", string(event.Kv.Value) == valueOf(i, size), true)
			})
		}()
	}
	if err := inParallel(count, 1, func(i int) error { return put(ctx, s.client, key, valueOf(i, size)) }); err != nil {
		return err
	}
	return inParallel(watchers, 1, func(int) error { return <-results })
}

func putSmall(ctx context.Context, s *session) error {
	order := randomOrder(len(s.small), 4)
	return inParallel(len(order)/putsPerTxn, 8, func(txn int) error {
		operations := make([]etcd.Op, putsPerTxn)
		for i := range operations {
			next := s.small[order[txn*putsPerTxn+i]]
			operations[i] = etcd.OpPut(next.key, next.value)
		}
		response, err := s.client.Txn(ctx).Then(operations...).Commit()
		if err != nil {
			return err
		}
		return checkEqual("number of responses", len(response.Responses), putsPerTxn)
	})
}

func listSmall(ctx context.Context, s *session) error {
	return checkList(ctx, s.client, smallPrefix, 0, s.small)
}

func deleteSmall(ctx context.Context, s *session) error {
	response, err := s.client.Delete(ctx, smallPrefix, etcd.WithPrefix())
	if err != nil {
		return err
	}
	return checkEqual("number of deleted keys", int(response.Deleted), len(s.small))
}

func compact(ctx context.Context, s *session) error {
	latest, err := s.client.Put(ctx, "/compacted", "")
	if err != nil {
		return err
	}
	if _, err = s.admin.Compact(ctx, latest.Header.Revision, etcd.WithCompactPhysical()); err != nil {
		return err
	}
	_, err = s.client.Get(ctx, "/compacted", etcd.WithRev(latest.Header.Revision-1))
	return checkEqual("error of a read before the compaction", err, rpctypes.ErrCompacted)
}

func putFromManyClients(ctx context.Context, s *session) error {
	count, keys := s.scaled(20_000), randomOrder(2000, 5)
	err := inParallel(count, 3*len(s.pool), func(i int) error {
		return put(ctx, s.pool[i%len(s.pool)], fmt.Sprint("/many/", keys[i%len(keys)]), valueOf(i, 256))
	})
	return cmp.Or(err, checkWriteCount(ctx, s.client, "/many/", count))
}

func putSequentially(ctx context.Context, s *session) error {
	count := s.scaled(1000)
	err := inParallel(count, 1, func(i int) error { return put(ctx, s.client, "/sequential", valueOf(i, 256)) })
	return cmp.Or(err, checkWriteCount(ctx, s.client, "/sequential", count))
}

// Workloads on the main data set: many values of mixed sizes.

package main

import (
	"bytes"
	"cmp"
	"context"

	etcd "go.etcd.io/etcd/client/v3"
)

// putObjects writes all objects in random order. A fifth of them overwrite an older value.
func putObjects(ctx context.Context, s *session) error {
	count := len(s.objects)
	older, order := randomOrder(count, 1)[:count/5], randomOrder(count-1, 2)
	s.objectWrites = len(older) + count
	err := inParallel(len(older), 64, func(i int) error {
		return put(ctx, s.client, s.objects[older[i]].key, valueOf(count+i, len(s.objects[i].value)))
	})
	if err != nil {
		return err
	}
	// The object in the middle is written last, so that the newest key is known.
	putAfterMiddle := func(distance int) error {
		object := s.objects[(count/2+distance)%count]
		return put(ctx, s.client, object.key, object.value)
	}
	err = inParallel(len(order), 64, func(i int) error { return putAfterMiddle(1 + order[i]) })
	return cmp.Or(err, putAfterMiddle(0))
}

func checkObjectCount(ctx context.Context, s *session) error {
	return checkKeyCount(ctx, s.client, objectPrefix, len(s.objects))
}

func listObjects(clients, limit int) step {
	return func(ctx context.Context, s *session) error {
		return inParallel(clients, clients, func(i int) error {
			return checkList(ctx, s.pool[i], objectPrefix, limit, s.objects)
		})
	}
}

func listKeys(ctx context.Context, s *session) error {
	keys := make([]entry, len(s.objects))
	for i, object := range s.objects {
		keys[i].key = object.key
	}
	return checkRepeatedRange(ctx, s, keys, etcd.WithPrefix(), etcd.WithKeysOnly())
}

func getNewestKey(ctx context.Context, s *session) error {
	return checkRepeatedRange(ctx, s, s.objects[len(s.objects)/2:][:1], etcd.WithLastRev()...)
}

func checkRepeatedRange(ctx context.Context, s *session, expected []entry, options ...etcd.OpOption) error {
	return inParallel(3, 1, func(int) error {
		response, err := s.client.Get(ctx, objectPrefix, options...)
		if err != nil {
			return err
		}
		return checkEntries(response.Kvs, expected)
	})
}

func getRandomObjects(ctx context.Context, s *session) error {
	order := randomOrder(len(s.objects), 3)
	return inParallel(s.scaled(10_000), 16, func(i int) error {
		return checkGet(ctx, s.client, s.objects[order[i]].key, s.objects[order[i]].value)
	})
}

func watchHistory(ctx context.Context, s *session) error {
	watch := s.client.Watch(ctx, objectPrefix, etcd.WithPrefix(), etcd.WithRev(s.startRevision+1), etcd.WithPrevKV())
	return checkEvents(watch, s.objectWrites, func(_ int, event *etcd.Event) error {
		return checkEqual("event has a previous value", event.PrevKv != nil, event.IsModify())
	})
}

func listAsJSON(ctx context.Context, s *session) error {
	count := s.scaled(2500)
	request := map[string][]byte{"key": []byte(objectPrefix), "range_end": []byte(s.objects[count-1].key + "\x00")}
	return inParallel(5, 1, func(int) error {
		body, err := callGateway(ctx, s, "/v3/kv/range", request)
		// Parsing the response would take about as long as the server needs to produce it.
		return cmp.Or(err, checkEqual("number of values", bytes.Count(body, []byte(`"value"`)), count))
	})
}

func hashKV(ctx context.Context, s *session) (err error) {
	s.hash, err = s.admin.HashKV(ctx, s.Endpoints[0], 0)
	return err
}

func checkHashes(ctx context.Context, s *session) error {
	// etcd 3.5 reports the revision only in the header.
	revision := cmp.Or(s.hash.HashRevision, s.hash.Header.Revision)
	return onEachMember(s, func(member *etcd.Client) error {
		// A linearizable read waits until the member has the revision.
		if _, err := member.Get(ctx, "/absent"); err != nil {
			return err
		}
		response, err := member.HashKV(ctx, member.Endpoints()[0], revision)
		if err != nil {
			return err
		}
		return checkEqual("hash", response.Hash, s.hash.Hash)
	})
}

func deleteObjects(ctx context.Context, s *session) error {
	response, err := s.client.Delete(ctx, objectPrefix, etcd.WithPrefix(), etcd.WithPrevKV())
	if err != nil {
		return err
	}
	return checkEntries(response.PrevKvs, s.objects)
}

package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/mvccpb"
	etcd "go.etcd.io/etcd/client/v3"
)

// inParallel calls task with each number below count, and starts no further call after an error.
func inParallel(count, concurrency int, task func(i int) error) (first error) {
	var started atomic.Int64
	results := make(chan error)
	for range concurrency {
		go func() {
			var err error
			for err == nil {
				i := int(started.Add(1) - 1)
				if i >= count {
					break
				}
				err = task(i)
			}
			started.Store(int64(count))
			results <- err
		}()
	}
	for range concurrency {
		first = cmp.Or(first, <-results)
	}
	return first
}

func checkEqual[T comparable](what string, actual, expected T) error {
	if actual != expected {
		return fmt.Errorf("%s: got %v, expected %v", what, actual, expected)
	}
	return nil
}

func checkEntries(actual []*mvccpb.KeyValue, expected []entry) error {
	for i := range min(len(actual), len(expected)) {
		if string(actual[i].Key) != expected[i].key {
			return checkEqual("key", string(actual[i].Key), expected[i].key)
		}
		if string(actual[i].Value) != expected[i].value {
			return fmt.Errorf("%s has the wrong value", expected[i].key)
		}
	}
	return checkEqual("number of keys", len(actual), len(expected))
}

func put(ctx context.Context, client *etcd.Client, key, value string, options ...etcd.OpOption) error {
	_, err := client.Put(ctx, key, value, options...)
	return err
}

func checkGet(ctx context.Context, client *etcd.Client, key, value string) error {
	response, err := client.Get(ctx, key)
	if err != nil {
		return err
	}
	return checkEntries(response.Kvs, []entry{{key, value}})
}

func checkKeyCount(ctx context.Context, client *etcd.Client, prefix string, expected int) error {
	response, err := client.Get(ctx, prefix, etcd.WithPrefix(), etcd.WithCountOnly())
	if err != nil {
		return err
	}
	return checkEqual("number of keys in "+prefix, int(response.Count), expected)
}

// checkWriteCount compares the sum of the versions of the keys with the number of puts.
func checkWriteCount(ctx context.Context, client *etcd.Client, prefix string, expected int) error {
	response, err := client.Get(ctx, prefix, etcd.WithPrefix())
	if err != nil {
		return err
	}
	writes := 0
	for _, kv := range response.Kvs {
		writes += int(kv.Version)
	}
	return checkEqual("number of writes to "+prefix, writes, expected)
}

// checkList reads all pages at the revision of the first, as Kubernetes does. A limit of 0 means one page.
func checkList(ctx context.Context, client *etcd.Client, prefix string, limit int, expected []entry) error {
	start, end, revision := prefix, etcd.GetPrefixRangeEnd(prefix), int64(0)
	for len(expected) > 0 {
		page, err := client.Get(ctx, start, etcd.WithRange(end), etcd.WithLimit(int64(limit)), etcd.WithRev(revision))
		if err != nil {
			return err
		}
		size := min(cmp.Or(limit, len(expected)), len(expected))
		err = cmp.Or(checkEntries(page.Kvs, expected[:size]), checkEqual("more", page.More, size < len(expected)))
		if err != nil {
			return err
		}
		start, expected = expected[size-1].key+"\x00", expected[size:]
		revision = cmp.Or(revision, page.Header.Revision)
	}
	return nil
}

// checkEvents receives the events of so many puts, which must be in the order of their revisions.
func checkEvents(watch etcd.WatchChan, expected int, check func(i int, event *etcd.Event) error) error {
	received, revision := 0, int64(0)
	for received < expected {
		response, isOpen := <-watch
		if !isOpen {
			break
		}
		if err := response.Err(); err != nil {
			return err
		}
		for _, event := range response.Events {
			if event.Kv.ModRevision <= revision {
				return fmt.Errorf("an event of revision %d follows one of %d", event.Kv.ModRevision, revision)
			}
			if err := check(received, event); err != nil {
				return err
			}
			received, revision = received+1, event.Kv.ModRevision
		}
	}
	return checkEqual("number of events", received, expected)
}

func callGateway(ctx context.Context, s *session, path string, fields map[string][]byte) ([]byte, error) {
	body, err := json.Marshal(fields)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, s.Gateway+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if s.token != "" {
		request.Header.Set("Authorization", s.token)
	}
	response, err := s.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err = io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s: %.200s", path, response.Status, body)
	}
	return body, err
}

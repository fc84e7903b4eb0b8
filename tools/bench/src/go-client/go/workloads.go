package main

import "context"

type step func(ctx context.Context, s *session) error

type workload struct {
	name string
	// Earlier workloads whose data this one uses.
	needs []string
	// Only run is required, and only run is timed.
	prepare, run, check step
}

var objects = []string{"put-objects"}

// In the order in which they run.
var workloads = []workload{
	{name: "put-objects", run: putObjects, check: checkObjectCount},
	{name: "list-pages-of-500", needs: objects, run: listObjects(1, 500)},
	{name: "list-pages-of-10000", needs: objects, run: listObjects(1, 10_000)},
	{name: "list-at-once", needs: objects, run: listObjects(1, 0)},
	{name: "list-by-4-clients", needs: objects, run: listObjects(4, 10_000)},
	{name: "keys-only", needs: objects, run: listKeys},
	{name: "newest-key", needs: objects, run: getNewestKey},
	{name: "random-gets", needs: objects, run: getRandomObjects},
	{name: "watch-history", needs: objects, run: watchHistory},
	{name: "json-list", needs: objects, run: listAsJSON},
	{name: "json-puts", run: putAsJSON},
	{name: "hashkv", needs: objects, run: hashKV, check: checkHashes},
	{name: "delete-with-prev", needs: objects, run: deleteObjects, check: checkEmpty(objectPrefix)},
	{name: "put-1mb", run: putLarge},
	{name: "get-1mb", needs: []string{"put-1mb"}, run: getLarge},
	{name: "put-to-20-watchers", run: putToWatchers},
	{name: "txns-of-100-puts", run: putSmall},
	{name: "list-small", needs: []string{"txns-of-100-puts"}, run: listSmall},
	{name: "delete-small", needs: []string{"txns-of-100-puts"}, run: deleteSmall, check: checkEmpty(smallPrefix)},
	{name: "compact", needs: []string{"delete-with-prev", "put-1mb", "delete-small"}, run: compact},
	{name: "puts-of-100-clients", run: putFromManyClients},
	{name: "puts-one-by-one", run: putSequentially},
	{name: "lease-register", run: registerLeases},
	{name: "lease-renew", needs: []string{"lease-register"}, run: renewLeases},
	{name: "lease-revoke", needs: []string{"lease-register"}, run: revokeLeases, check: checkEmpty(servicePrefix)},
	{name: "lock-by-20-clients", run: contendForLock},
	{name: "connect-and-get", run: connectAndGet},
	// Must be the last one, because authentication stays enabled.
	{name: "logins", prepare: enableAuth, run: logIn},
}

func checkEmpty(prefix string) step {
	return func(ctx context.Context, s *session) error { return checkKeyCount(ctx, s.client, prefix, 0) }
}

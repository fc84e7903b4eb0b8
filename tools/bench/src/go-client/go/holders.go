package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

const holders, holderTTLSeconds = 300, 5

// runHolders lets each of its clients hold a lock until standard input ends, and prints how many have lost theirs.
func runHolders(endpoints []string) error {
	ctx := context.Background()
	sessions, locks := make([]*concurrency.Session, holders), make([]*concurrency.Mutex, holders)
	err := inParallel(holders, 16, func(i int) error {
		client, err := etcd.New(etcd.Config{Endpoints: endpoints, Logger: zap.NewNop()})
		if err != nil {
			return err
		}
		if sessions[i], err = concurrency.NewSession(client, concurrency.WithTTL(holderTTLSeconds)); err != nil {
			return err
		}
		locks[i] = concurrency.NewMutex(sessions[i], fmt.Sprint("/held/", i))
		return locks[i].Lock(ctx)
	})
	if err != nil {
		return err
	}
	fmt.Println("ready")
	_, _ = io.Copy(io.Discard, os.Stdin)
	lost := 0
	for i, session := range sessions {
		select {
		case <-session.Done():
			lost++
		default:
			response, err := session.Client().Get(ctx, locks[i].Key())
			if err != nil {
				return err
			}
			lost += 1 - len(response.Kvs)
		}
	}
	return json.NewEncoder(os.Stdout).Encode(lost)
}

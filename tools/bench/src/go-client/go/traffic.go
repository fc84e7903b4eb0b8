package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	trafficWorkers = 24
	// Longer than the server's own timeout, so that the server's verdict is counted.
	trafficTimeout = 15 * time.Second
)

type trafficResult struct {
	Failed    int     `json:"failed"`
	LongestMs float64 `json:"longestMs"`
}

// runTraffic keeps half of its workers writing and half reading until standard input ends, and prints the result.
func runTraffic(endpoints []string) error {
	client, err := etcd.New(etcd.Config{Endpoints: endpoints, Logger: zap.NewNop()})
	if err != nil {
		return err
	}
	defer client.Close()
	fmt.Println("ready")
	var stopped atomic.Bool
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		stopped.Store(true)
	}()
	var mutex sync.Mutex
	var total trafficResult
	_ = inParallel(trafficWorkers, trafficWorkers, func(worker int) error {
		key := fmt.Sprint("/traffic/", worker/2)
		request := []etcd.Op{etcd.OpPut(key, "value"), etcd.OpGet(key)}[worker%2]
		for !stopped.Load() {
			ctx, cancel := context.WithTimeout(context.Background(), trafficTimeout)
			started := time.Now()
			_, err := client.Do(ctx, request)
			cancel()
			mutex.Lock()
			total.LongestMs = max(total.LongestMs, millisecondsSince(started))
			if err != nil {
				total.Failed++
			}
			mutex.Unlock()
			time.Sleep(quietInterval)
		}
		return nil
	})
	return json.NewEncoder(os.Stdout).Encode(total)
}

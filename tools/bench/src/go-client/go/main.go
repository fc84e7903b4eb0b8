// Runs the workloads of the sweep on an empty cluster. Reads its settings as JSON from standard input, and prints one
// line of JSON for each workload. With the argument "traffic" and client URLs, it counts the failures of steady puts and
// gets instead, and with "holders" the locks that are lost.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"runtime"
	"slices"
	"time"
)

const (
	workloadTimeout = 5 * time.Minute
	quietInterval   = 20 * time.Millisecond
)

type settings struct {
	// The client URLs of the members, with the leader first.
	Members []string
	// The URLs that the workloads use: those of the members, or that of a proxy.
	Endpoints []string
	// The URL of the leader's JSON gateway.
	Gateway string
	// The servers' CA as PEM; empty without TLS.
	CA        string
	Scale     float64
	Workloads []string
	// Whether authentication is enabled from the start.
	Logins bool
	// The number of passes through the workloads before the one that is reported.
	WarmUps int
	// The processes whose CPU time is counted.
	Pids []int32
}

type result struct {
	Workload      string  `json:"workload"`
	Ms            float64 `json:"ms"`
	CPUMs         float64 `json:"cpuMs"`
	LongestWaitMs float64 `json:"longestWaitMs"`
	Error         string  `json:"error,omitempty"`
}

func main() {
	log.SetFlags(0)
	if len(os.Args) > 2 {
		modes := map[string]func([]string) error{"traffic": runTraffic, "holders": runHolders}
		if err := modes[os.Args[1]](os.Args[2:]); err != nil {
			log.Fatal(err)
		}
		return
	}
	var given settings
	if err := json.NewDecoder(os.Stdin).Decode(&given); err != nil {
		log.Fatal("invalid settings: ", err)
	}
	s, err := openSession(given)
	if err != nil {
		log.Fatal("cannot connect: ", err)
	}
	for range given.WarmUps {
		runPass(s, func(measured result) {
			if measured.Error != "" {
				log.Fatalf("%s, during the warm-up: %s", measured.Workload, measured.Error)
			}
		})
		if err := s.reset(); err != nil {
			log.Fatal("cannot empty the cluster after the warm-up: ", err)
		}
	}
	runPass(s, func(measured result) {
		if err := json.NewEncoder(os.Stdout).Encode(measured); err != nil {
			log.Fatal(err)
		}
	})
}

// runPass reports the chosen workloads, and those of their prerequisites that fail.
func runPass(s *session, report func(result)) {
	required := withPrerequisites(s.Workloads)
	for _, w := range workloads {
		if !slices.Contains(required, w.name) {
			continue
		}
		measured, err := measure(s, w)
		if err != nil {
			measured.Error = err.Error()
		}
		if err != nil || slices.Contains(s.Workloads, w.name) {
			report(measured)
		}
	}
}

func withPrerequisites(names []string) []string {
	required := slices.Clone(names)
	for _, w := range slices.Backward(workloads) {
		if slices.Contains(required, w.name) {
			required = append(required, w.needs...)
		}
	}
	return required
}

func measure(s *session, w workload) (result, error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(max(1, s.Scale)*float64(workloadTimeout)))
	defer cancel()
	measured := result{Workload: w.name}
	if w.prepare != nil {
		if err := w.prepare(ctx, s); err != nil {
			return measured, err
		}
	}
	// The garbage of one workload must not slow down the next.
	runtime.GC()
	cpuBefore, err := cpuTime(s.Pids)
	if err != nil {
		return measured, err
	}
	finished, quietError := make(chan struct{}), make(chan error)
	go func() { quietError <- runQuietClient(ctx, s, finished, &measured.LongestWaitMs) }()
	started := time.Now()
	err = w.run(ctx, s)
	measured.Ms = millisecondsSince(started)
	close(finished)
	cpuAfter, cpuError := settledCPUTime(s.Pids)
	measured.CPUMs = (cpuAfter - cpuBefore).Seconds() * 1000
	if err = errors.Join(err, <-quietError, cpuError); err == nil && w.check != nil {
		err = w.check(ctx, s)
	}
	return measured, err
}

// runQuietClient writes a key and reads it back, at least once, and records the longest time for both together.
func runQuietClient(ctx context.Context, s *session, finished <-chan struct{}, longestMs *float64) error {
	for round := 0; ; round++ {
		value, started := valueOf(round, 16), time.Now()
		err := put(ctx, s.quiet, "/quiet", value)
		if err == nil {
			err = checkGet(ctx, s.quiet, "/quiet", value)
		}
		if err != nil {
			return fmt.Errorf("quiet client: %w", err)
		}
		*longestMs = max(*longestMs, millisecondsSince(started))
		select {
		case <-finished:
			return nil
		case <-time.After(quietInterval):
		}
	}
}

func millisecondsSince(started time.Time) float64 {
	return time.Since(started).Seconds() * 1000
}

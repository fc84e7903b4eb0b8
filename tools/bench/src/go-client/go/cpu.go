package main

import (
	"fmt"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// Longer than the interval at which members commit to their databases.
	settlingStep     = 150 * time.Millisecond
	maxSettlingSteps = 100
	// The share of a core below which a process counts as idle.
	idleShare = 0.04
)

// settledCPUTime is cpuTime once the processes are idle. Followers still apply and compact after the last response.
func settledCPUTime(pids []int32) (time.Duration, error) {
	used, err := cpuTime(pids)
	for step := 0; err == nil && step < maxSettlingSteps; step++ {
		time.Sleep(settlingStep)
		before := used
		if used, err = cpuTime(pids); (used - before).Seconds() <= idleShare*settlingStep.Seconds()*float64(len(pids)) {
			break
		}
	}
	return used, err
}

// cpuTime returns the user and system time that the processes have used, with all their threads. It needs Linux.
func cpuTime(pids []int32) (total time.Duration, err error) {
	for _, pid := range pids {
		var used unix.Timespec
		// The id that clock_getcpuclockid(3) gives. /proc counts in ticks of 10 ms, or omits threads that have ended.
		if err := unix.ClockGettime(^pid<<3|2, &used); err != nil {
			return 0, fmt.Errorf("cannot read the CPU time of process %d: %w", pid, err)
		}
		total += time.Duration(used.Nano())
	}
	return total, nil
}

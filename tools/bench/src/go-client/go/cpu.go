package main

import (
	"fmt"
	"time"

	"golang.org/x/sys/unix"
)

// Members commit to their databases, and followers apply, after the last response of a workload.
const settlingTime = 200 * time.Millisecond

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

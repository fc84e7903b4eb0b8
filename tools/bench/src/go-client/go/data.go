package main

import (
	"fmt"
	"math/rand/v2"
)

const (
	objectPrefix = "/objects/"
	smallPrefix  = "/small/"
	putsPerTxn   = 100
	mebibyte     = 1 << 20
)

type entry struct{ key, value string }

// The seeds are fixed, so that every server gets the same data.
var (
	sizes       = rand.New(rand.NewPCG(1, 1))
	randomBytes = func() string {
		bytes := make([]byte, 4*mebibyte)
		rand.NewChaCha8([32]byte{}).Read(bytes)
		return string(bytes)
	}()
)

// valueOf returns up to 1 MiB of random bytes that depend on the number, without allocating them.
func valueOf(number, size int) string {
	return randomBytes[number*4099%(3*mebibyte):][:size]
}

// mixedSize returns sizes from 100 B to 64 KB, with a mean of 4 KB.
func mixedSize() int {
	switch percent := sizes.IntN(100); {
	case percent < 30:
		return 100 + sizes.IntN(900)
	case percent < 98:
		return 1000 + sizes.IntN(7000)
	default:
		return 16_000 + sizes.IntN(48_000)
	}
}

// createEntries returns entries in the order of their keys.
func createEntries(prefix string, count int, size func() int) []entry {
	entries := make([]entry, count)
	for i := range entries {
		entries[i] = entry{fmt.Sprintf("%s%06d/item-%03d", prefix, i/250, i%250), valueOf(i, size())}
	}
	return entries
}

func randomOrder(count int, seed uint64) []int {
	return rand.New(rand.NewPCG(seed, 0)).Perm(count)
}

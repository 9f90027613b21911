// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
)

// errPortTaken means that another process bound a port after it was chosen.
var errPortTaken = errors.New("port already in use")

// onFreePorts calls try with n free ports, and retries with other ports if it returns errPortTaken.
func onFreePorts(n int, try func(ports []int) error) error {
	const attempts = 5
	var err error
	for range attempts {
		ports, listenErr := FreePorts(n)
		if listenErr != nil {
			return listenErr
		}
		if err = try(ports); !errors.Is(err, errPortTaken) {
			return err
		}
	}
	return err
}

// FreePorts returns n distinct ports that were free at the time of the call.
func FreePorts(n int) ([]int, error) {
	var ports []int
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, fmt.Errorf("looking for a free port: %w", err)
		}
		defer func() { _ = l.Close() }() // Keeping all listeners open prevents duplicates.
		ports = append(ports, l.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}

// FreePortRange returns the first of n consecutive free ports below the ephemeral port range.
func FreePortRange(n int) (int, error) {
	const first, last, attempts = 20000, 32000, 50
	for range attempts {
		start := first + rand.IntN(last-first-n)
		if allFree(start, n) {
			return start, nil
		}
	}
	return 0, fmt.Errorf("no %d neighbouring ports are free between %d and %d", n, first, last)
}

func allFree(start, n int) bool {
	for port := start; port < start+n; port++ {
		l, err := net.Listen("tcp", fmt.Sprintf(":%d", port))
		if err != nil {
			return false
		}
		_ = l.Close()
	}
	return true
}

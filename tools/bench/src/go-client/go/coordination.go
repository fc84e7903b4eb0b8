// Workloads on leases, locks, connections and logins.

package main

import (
	"cmp"
	"context"
	"fmt"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	servicePrefix  = "/services/"
	ttlSeconds     = 3600
	user, password = "root", "sweep-password"
)

func registerLeases(ctx context.Context, s *session) error {
	err := inParallel(len(s.leases), 64, func(i int) error {
		lease, err := s.client.Grant(ctx, ttlSeconds)
		if err != nil {
			return err
		}
		s.leases[i] = lease.ID
		return put(ctx, s.client, fmt.Sprint(servicePrefix, i), valueOf(i, 32), etcd.WithLease(lease.ID))
	})
	return cmp.Or(err, checkKeyCount(ctx, s.client, servicePrefix, len(s.leases)))
}

func renewLeases(ctx context.Context, s *session) error {
	return inParallel(2*len(s.leases), 64, func(i int) error {
		response, err := s.client.KeepAliveOnce(ctx, s.leases[i%len(s.leases)])
		if err != nil {
			return err
		}
		return checkEqual("TTL", response.TTL, ttlSeconds)
	})
}

func revokeLeases(ctx context.Context, s *session) error {
	return inParallel(len(s.leases), 64, func(i int) error {
		_, err := s.client.Revoke(ctx, s.leases[i])
		return err
	})
}

func contendForLock(ctx context.Context, s *session) error {
	var lastRevision atomic.Int64
	return inParallel(20, 20, func(i int) error {
		owner, err := concurrency.NewSession(s.pool[i], concurrency.WithContext(ctx))
		if err != nil {
			return err
		}
		mutex := concurrency.NewMutex(owner, "/mutex")
		err = inParallel(s.scaled(10), 1, func(int) error {
			if err := mutex.Lock(ctx); err != nil {
				return err
			}
			revision := mutex.Header().Revision
			isInOrder := lastRevision.Swap(revision) < revision
			return cmp.Or(mutex.Unlock(ctx), checkEqual("lock was acquired after its release", isInOrder, true))
		})
		return cmp.Or(err, owner.Close())
	})
}

func connectAndGet(ctx context.Context, s *session) error {
	if err := put(ctx, s.client, "/setting", "on"); err != nil {
		return err
	}
	return inParallel(s.scaled(600), 16, func(int) error {
		client, err := etcd.New(s.config)
		if err != nil {
			return err
		}
		defer client.Close()
		return checkGet(ctx, client, "/setting", "on")
	})
}

func enableAuth(ctx context.Context, s *session) error {
	_, addError := s.client.UserAdd(ctx, user, password)
	_, grantError := s.client.UserGrantRole(ctx, user, "root")
	_, enableError := s.client.AuthEnable(ctx)
	if err := cmp.Or(addError, grantError, enableError); err != nil {
		return err
	}
	err := onEachMember(s, func(member *etcd.Client) (err error) {
		// Waits until the member has applied the change.
		for err == nil {
			_, err = member.Get(ctx, "/absent")
		}
		return checkEqual("error of an anonymous read", err, rpctypes.ErrUserEmpty)
	})
	if err != nil {
		return err
	}
	config := s.config
	config.Username, config.Password, config.DialTimeout = user, password, workloadTimeout
	s.quiet.Close()
	s.quiet, err = etcd.New(config)
	return err
}

func logIn(ctx context.Context, s *session) error {
	return inParallel(s.scaled(40), 20, func(i int) error {
		response, err := s.pool[i%len(s.pool)].Authenticate(ctx, user, password)
		if err != nil {
			return err
		}
		return checkEqual("response has a token", response.Token != "", true)
	})
}

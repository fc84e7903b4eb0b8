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
	user, password = "sweep", "sweep-password"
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

// requireLogins enables authentication. Later clients log in as a user who may use all keys of the workloads.
func requireLogins(ctx context.Context, s *session) error {
	_, rootError := s.admin.UserAdd(ctx, "root", password)
	_, rootRoleError := s.admin.UserGrantRole(ctx, "root", "root")
	_, userError := s.admin.UserAdd(ctx, user, password)
	_, roleError := s.admin.RoleAdd(ctx, user)
	_, permissionError := s.admin.RoleGrantPermission(ctx, user, "/", "\x00", etcd.PermissionType(etcd.PermReadWrite))
	_, grantError := s.admin.UserGrantRole(ctx, user, user)
	_, enableError := s.admin.AuthEnable(ctx)
	err := cmp.Or(rootError, rootRoleError, userError, roleError, permissionError, grantError, enableError)
	if err != nil {
		return err
	}
	err = onEachMember(s, func(member *etcd.Client) (err error) {
		// Waits until the member has applied the change.
		for err == nil {
			_, err = member.Get(ctx, "/absent")
		}
		return checkEqual("error of an anonymous read", err, rpctypes.ErrUserEmpty)
	})
	if err != nil {
		return err
	}
	s.config.Username, s.config.Password, s.config.DialTimeout = "root", password, workloadTimeout
	s.admin.Close()
	if s.admin, err = etcd.New(s.config); err != nil {
		return err
	}
	s.config.Username = user
	response, err := s.admin.Authenticate(ctx, user, password)
	if err == nil {
		s.token = response.Token
	}
	return err
}

func enableAuth(ctx context.Context, s *session) (err error) {
	if s.Logins {
		return nil
	}
	if err = requireLogins(ctx, s); err != nil {
		return err
	}
	s.quiet.Close()
	s.quiet, err = etcd.New(s.config)
	return err
}

// disableAuth undoes enableAuth.
func disableAuth(ctx context.Context, s *session) (err error) {
	_, disableError := s.admin.AuthDisable(ctx)
	s.admin.Close()
	s.quiet.Close()
	s.config.Username, s.config.Password, s.token = "", "", ""
	if s.admin, err = etcd.New(s.config); err != nil {
		return err
	}
	_, rootError := s.admin.UserDelete(ctx, "root")
	_, userError := s.admin.UserDelete(ctx, user)
	_, roleError := s.admin.RoleDelete(ctx, user)
	s.quiet, err = etcd.New(s.config)
	return cmp.Or(disableError, rootError, userError, roleError, err)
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

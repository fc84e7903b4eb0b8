package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// session holds the connections of a run, and what its workloads pass to later ones.
type session struct {
	settings
	config        etcd.Config
	client, quiet *etcd.Client
	pool          []*etcd.Client
	http          *http.Client
	// For maintenance. It has logged in as root if authentication is enabled.
	admin *etcd.Client
	// For JSON requests.
	token string

	// The revision after which the current pass has begun.
	startRevision  int64
	objects, small []entry
	// The number of puts that have written the objects.
	objectWrites int
	hash         *etcd.HashKVResponse
	leases       []etcd.LeaseID
}

func openSession(given settings) (*session, error) {
	s := &session{settings: given, config: etcd.Config{Endpoints: given.Endpoints, Logger: zap.NewNop()}}
	if given.CA != "" {
		s.config.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		s.config.TLS.RootCAs.AppendCertsFromPEM([]byte(given.CA))
	}
	s.http = &http.Client{Transport: &http.Transport{TLSClientConfig: s.config.TLS.Clone(), MaxIdleConnsPerHost: 16}}
	s.objects = createEntries(objectPrefix, s.scaled(50_000), mixedSize)
	s.small = createEntries(smallPrefix, s.scaled(1000)*putsPerTxn, func() int { return 100 })
	s.leases = make([]etcd.LeaseID, s.scaled(4000))

	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var err error
	if s.admin, err = etcd.New(s.config); err != nil {
		return nil, err
	}
	if given.Logins {
		if err := requireLogins(ctx, s); err != nil {
			return nil, err
		}
	}
	clients := make([]*etcd.Client, 102)
	s.pool = clients[2:]
	err = inParallel(len(clients), 8, func(i int) (err error) {
		if clients[i], err = etcd.New(s.config); err != nil {
			return err
		}
		return checkKeyCount(ctx, clients[i], "/", 0)
	})
	s.client, s.quiet = clients[0], clients[1]
	return s, err
}

// reset leaves the cluster as the first pass found it, without keys or history.
func (s *session) reset() error {
	ctx, cancel := context.WithTimeout(context.Background(), workloadTimeout)
	defer cancel()
	if !s.Logins && s.config.Username != "" {
		if err := disableAuth(ctx, s); err != nil {
			return err
		}
	}
	if _, err := s.admin.Delete(ctx, "/", etcd.WithPrefix()); err != nil {
		return err
	}
	// A physical compaction waits only for the member that receives it.
	return onEachMember(s, func(member *etcd.Client) error {
		written, err := member.Put(ctx, "/quiet", "")
		if err != nil {
			return err
		}
		s.startRevision = written.Header.Revision
		_, err = member.Compact(ctx, s.startRevision, etcd.WithCompactPhysical())
		return err
	})
}

func (s *session) scaled(count int) int {
	return max(1, int(float64(count)*s.Scale))
}

// onEachMember calls task for one member after another, with a client like admin that is connected to it only.
func onEachMember(s *session, task func(member *etcd.Client) error) error {
	return inParallel(len(s.Members), 1, func(i int) error {
		config := s.config
		config.Endpoints = s.Members[i : i+1]
		config.Username, config.Password = s.admin.Username, s.admin.Password
		member, err := etcd.New(config)
		if err != nil {
			return err
		}
		defer member.Close()
		return task(member)
	})
}

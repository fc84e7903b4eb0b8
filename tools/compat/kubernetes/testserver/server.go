// Package testserver replaces the package of the same name with which Kubernetes' storage tests start etcd. It runs
// another server instead. The program is $STORAGE_SERVER, followed by the arguments in $STORAGE_SERVER_ARGS, one per
// line; it accepts etcd's flags.
package testserver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	storagetesting "k8s.io/apiserver/pkg/storage/testing"
)

const (
	startTimeout = time.Minute
	stopTimeout  = 10 * time.Second
)

// NewTestConfig describes a single member on free loopback ports, in a temporary directory of the test.
func NewTestConfig(t testing.TB) *embed.Config {
	t.Helper()
	config := embed.NewConfig()
	config.Dir = filepath.Join(t.TempDir(), "data")
	config.UnsafeNoFsync = true
	client, peer := freeURL(t), freeURL(t)
	config.ListenClientUrls, config.AdvertiseClientUrls = []url.URL{client}, []url.URL{client}
	config.ListenPeerUrls, config.AdvertisePeerUrls = []url.URL{peer}, []url.URL{peer}
	config.InitialCluster = config.InitialClusterFromName(config.Name)
	return config
}

// RunEtcd starts the program as config says, until the test ends.
func RunEtcd(t testing.TB, config *embed.Config) *kubernetes.Client {
	t.Helper()
	if config == nil {
		config = NewTestConfig(t)
	}
	start(t, config)

	var endpoints []string
	for _, address := range config.AdvertiseClientUrls {
		endpoints = append(endpoints, address.String())
	}
	settings := clientv3.Config{Endpoints: endpoints, DialTimeout: 10 * time.Second, Logger: zap.NewNop()}
	if !config.ClientTLSInfo.Empty() {
		var err error
		if settings.TLS, err = config.ClientTLSInfo.ClientConfig(); err != nil {
			t.Fatal(err)
		}
	}
	client, err := kubernetes.New(settings)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	for {
		attempt, end := context.WithTimeout(ctx, 2*time.Second)
		_, err = client.KV.Get(attempt, "ready")
		end()
		if err == nil {
			break
		}
		if ctx.Err() != nil {
			t.Fatalf("the server does not answer: %v", err)
		}
		time.Sleep(20 * time.Millisecond)
	}
// The tests count the calls of the client.
	counted := storagetesting.NewKubernetesRecorder(client.Kubernetes)
	client.KV = storagetesting.NewKVRecorder(client.KV, counted)
	client.Kubernetes = counted
	return client
}

func start(t testing.TB, config *embed.Config) {
	program := os.Getenv("STORAGE_SERVER")
	if program == "" {
		t.Fatal("STORAGE_SERVER names no program")
	}
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	var arguments []string
	if leading := os.Getenv("STORAGE_SERVER_ARGS"); leading != "" {
		arguments = strings.Split(leading, "\n")
	}
	command := exec.Command(program, append(arguments, flags(config)...)...)
	command.Stdout, command.Stderr = log, log
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- command.Wait() }()
	t.Cleanup(func() {
		defer log.Close()
		_ = command.Process.Signal(syscall.SIGTERM)
		select {
		case err := <-ended:
			var exit *exec.ExitError
			if errors.As(err, &exit) && exit.ExitCode() > 0 {
				text, _ := os.ReadFile(log.Name())
				t.Errorf("the server ended with %d:\n%s", exit.ExitCode(), text[max(0, len(text)-4000):])
			}
		case <-time.After(stopTimeout):
			_ = command.Process.Kill()
			t.Errorf("the server did not stop within %s", stopTimeout)
		}
	})
}

func flags(config *embed.Config) []string {
	list := []string{
		"--name=" + config.Name,
		"--data-dir=" + config.Dir,
		"--listen-client-urls=" + join(config.ListenClientUrls),
		"--advertise-client-urls=" + join(config.AdvertiseClientUrls),
		"--listen-peer-urls=" + join(config.ListenPeerUrls),
		"--initial-advertise-peer-urls=" + join(config.AdvertisePeerUrls),
		"--initial-cluster=" + config.InitialCluster,
		fmt.Sprintf("--unsafe-no-fsync=%t", config.UnsafeNoFsync),
		fmt.Sprintf("--quota-backend-bytes=%d", config.QuotaBackendBytes),
		fmt.Sprintf("--watch-progress-notify-interval=%s", config.WatchProgressNotifyInterval),
	}
	return append(list, certificates(config.ClientTLSInfo)...)
}

func certificates(info transport.TLSInfo) []string {
	if info.Empty() {
		return nil
	}
	return []string{
		"--cert-file=" + info.CertFile,
		"--key-file=" + info.KeyFile,
		"--trusted-ca-file=" + info.TrustedCAFile,
		fmt.Sprintf("--client-cert-auth=%t", info.ClientCertAuth),
	}
}

func join(addresses []url.URL) string {
	texts := make([]string, 0, len(addresses))
	for _, address := range addresses {
		texts = append(texts, address.String())
	}
	return strings.Join(texts, ",")
}

func freeURL(t testing.TB) url.URL {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
// By host name, as in the tests' certificates.
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	return url.URL{Scheme: "http", Host: net.JoinHostPort("localhost", port)}
}

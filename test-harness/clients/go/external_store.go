// Package testserver replaces the package by which the storage tests of Kubernetes start an
// embedded etcd. The tests then use the store at STORE_ENDPOINT.
package testserver

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	recorders "k8s.io/apiserver/pkg/storage/testing"
)

// T is the name under which the other test helpers of Kubernetes refer to a test.
type T = testing.TB

// RunEtcd deletes all keys, because each test expects an empty store. It ignores changes to the
// configuration: the store was started with the settings that the tests need.
func RunEtcd(t T, _ ...func(*embed.Config)) *kubernetes.Client {
	store, err := kubernetes.New(clientv3.Config{Endpoints: []string{os.Getenv("STORE_ENDPOINT")}})
	require.NoError(t, err)
	t.Cleanup(func() { _ = store.Close() })
	_, err = store.KV.Delete(t.Context(), "", clientv3.WithPrefix())
	require.NoError(t, err)
	recorder := recorders.NewKubernetesRecorder(store.Kubernetes)
	store.KV, store.Kubernetes = recorders.NewKVRecorder(store.KV, recorder), recorder
	return store
}

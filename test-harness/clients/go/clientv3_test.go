// Exercises the libraries of etcd's Go client. Their own tests need an etcd inside the test process.
package tour

import (
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	recipe "go.etcd.io/etcd/client/v3/experimental/recipes"
	"go.etcd.io/etcd/client/v3/leasing"
	"go.etcd.io/etcd/client/v3/naming/endpoints"
)

var endpoint = os.Getenv("STORE_ENDPOINT")

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func connect(t *testing.T, user string) *clientv3.Client {
	client := must(clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Username: user, Password: user}))
	t.Cleanup(func() { _ = client.Close() })
	return client
}

func TestServiceDiscoveryListsAnEndpointAtOnce(t *testing.T) {
	services := must(endpoints.NewManager(connect(t, ""), "service"))
	for count := 1; count <= 50; count++ {
		name := strconv.Itoa(count)
		require.NoError(t, services.AddEndpoint(t.Context(), "service/"+name, endpoints.Endpoint{Addr: name}))
		require.Len(t, must(services.List(t.Context())), count)
	}
}

func TestAnswersNameTheMemberThatWasAsked(t *testing.T) {
	client := connect(t, "")
	asked := must(client.Status(t.Context(), endpoint)).Header.MemberId
	require.Equal(t, asked, must(client.Put(t.Context(), "k", "v")).Header.MemberId)
}

func TestAWriteInvalidatesTheCacheOfAnotherClient(t *testing.T) {
	cache := func() clientv3.KV {
		kv, release, err := leasing.NewKV(connect(t, ""), "owners/")
		require.NoError(t, err)
		t.Cleanup(release)
		return kv
	}
	reader, writer := cache(), cache()
	require.Empty(t, must(reader.Get(t.Context(), "cached")).Kvs)
	must(writer.Put(t.Context(), "cached", "new"))
	require.Equal(t, "new", string(must(reader.Get(t.Context(), "cached")).Kvs[0].Value))
}

func TestAMutexIsFreedWithItsSession(t *testing.T) {
	client := connect(t, "")
	owner, other := must(concurrency.NewSession(client)), must(concurrency.NewSession(client))
	require.NoError(t, concurrency.NewMutex(owner, "mutex").Lock(t.Context()))
	require.ErrorIs(t, concurrency.NewMutex(other, "mutex").TryLock(t.Context()), concurrency.ErrLocked)
	require.NoError(t, owner.Close())
	require.NoError(t, concurrency.NewMutex(other, "mutex").TryLock(t.Context()))
}

func TestAQueueKeepsItsOrder(t *testing.T) {
	queue := recipe.NewQueue(connect(t, ""), "queue")
	for item := range 10 {
		require.NoError(t, queue.Enqueue(strconv.Itoa(item)))
	}
	for item := range 10 {
		require.Equal(t, strconv.Itoa(item), must(queue.Dequeue()))
	}
}

func TestAWatchBeginsAtTheCompactedRevision(t *testing.T) {
	client := connect(t, "")
	revision := must(client.Put(t.Context(), "watched", "1")).Header.Revision
	must(client.Put(t.Context(), "watched", "2"))
	must(client.Compact(t.Context(), revision))
	answer := <-client.Watch(t.Context(), "watched", clientv3.WithRev(revision))
	require.NoError(t, answer.Err())
	require.Equal(t, revision, answer.Events[0].Kv.ModRevision)
}

func TestGrantedLeasesAreListed(t *testing.T) {
	client := connect(t, "")
	var granted []clientv3.LeaseStatus
	for _, seconds := range []int64{9000, 8000, 7000, 6000} {
		granted = append(granted, clientv3.LeaseStatus{ID: must(client.Grant(t.Context(), seconds)).ID})
	}
	// A follower of etcd knows no expiry times, so its list has no defined order.
	require.Subset(t, must(client.Leases(t.Context())).Leases, granted)
}

// This test comes last, because it leaves authentication on.
func TestADeletedUserIsSentToLogInAgain(t *testing.T) {
	client := connect(t, "")
	for _, user := range []string{"root", "leaver"} {
		must(client.UserAdd(t.Context(), user, user))
		must(client.UserGrantRole(t.Context(), user, "root"))
	}
	must(client.AuthEnable(t.Context()))
	leaver := connect(t, "leaver")
	must(connect(t, "root").UserDelete(t.Context(), "leaver"))
	_, err := leaver.Put(t.Context(), "k", "v")
	require.ErrorIs(t, err, rpctypes.ErrAuthFailed)
}

package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
)

func line(t *testing.T, index uint64, request proto.Message) string {
	encoded, err := proto.Marshal(request)
	require.NoError(t, err)
	text, err := json.Marshal(logEntry{index, 1, string(proto.MessageName(request).Name()), encoded})
	require.NoError(t, err)
	return string(text) + "\n"
}

const entryWithoutRequest = `{"index":1,"term":1}` + "\n"

func TestTheModelReplaysTheLogInItsOrder(t *testing.T) {
	put := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte("b")}}}
	log := entryWithoutRequest +
		line(t, 2, &pb.LeaseGrantRequest{ID: 7, TTL: 60}) +
		line(t, 3, &pb.PutRequest{Key: []byte("a"), Lease: 7}) +
		line(t, 4, &pb.TxnRequest{Success: []*pb.RequestOp{put}}) +
		line(t, 5, &pb.CompactionRequest{Revision: 2}) +
		line(t, 6, &pb.DeleteRangeRequest{Key: []byte("b")}) +
		line(t, 7, &pb.LeaseRevokeRequest{ID: 7})

	requests, err := persistedRequests(zap.NewNop(), strings.NewReader(log))

	require.NoError(t, err)
	require.Len(t, requests, 6)
	require.Equal(t, []model.PersistedEvent{
		{Type: model.PutOperation, Key: "a", Revision: 2, IsCreate: true},
		{Type: model.PutOperation, Key: "b", Revision: 3, IsCreate: true},
		{Type: model.DeleteOperation, Key: "b", Revision: 4},
		{Type: model.DeleteOperation, Key: "a", Revision: 5},
	}, model.NewReplay(requests).Events)
}

func TestALogThatTheModelCannotReplayIsRefused(t *testing.T) {
	for reason, log := range map[string]string{
		"the log is empty":                      "",
		"line 2 of the log":                     entryWithoutRequest + `{"index":`,
		"index 2":                               entryWithoutRequest + line(t, 3, &pb.PutRequest{Key: []byte("a")}),
		"etcd's model has no AuthEnableRequest": line(t, 1, &pb.AuthEnableRequest{}),
	} {
		_, err := persistedRequests(zap.NewNop(), strings.NewReader(log))
		require.ErrorContains(t, err, reason)
	}
}

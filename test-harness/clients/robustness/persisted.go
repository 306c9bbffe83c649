package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/datadir"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
)

// A logEntry is one line of log.jsonl: a committed entry of the cluster's log.
type logEntry struct {
	Index uint64
	Term  uint64
	// Type is the name of the request's protobuf message. It is empty if the entry holds no request.
	Type    string
	Request []byte
}

// persistedRequests converts the committed log to the requests of etcd's model. It writes the
// entries to a write-ahead log of etcd and lets etcd's reader convert them. That reader is the only
// public way to the model's form of a request, and it refuses a log with a gap.
func persistedRequests(logger *zap.Logger, log io.Reader) ([]model.EtcdRequest, error) {
	entries, err := raftEntries(log)
	if err != nil {
		return nil, err
	}
	directory, err := os.MkdirTemp("", "robustness-wal")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(directory)
	written, err := wal.Create(logger, datadir.ToWALDir(directory), nil)
	if err != nil {
		return nil, err
	}
	last := entries[len(entries)-1]
	state := &raftpb.HardState{Term: last.Term, Commit: last.Index}
	if err := errors.Join(written.Save(state, entries), written.Close()); err != nil {
		return nil, err
	}
	return report.PersistedRequests(logger, []string{directory})
}

func raftEntries(log io.Reader) ([]*raftpb.Entry, error) {
	var entries []*raftpb.Entry
	for lines := json.NewDecoder(log); lines.More(); {
		var entry logEntry
		if err := lines.Decode(&entry); err != nil {
			return nil, fmt.Errorf("line %d of the log: %w", len(entries)+1, err)
		}
		data, err := entry.asEtcdStoresIt()
		if err != nil {
			return nil, fmt.Errorf("entry %d of the log: %w", entry.Index, err)
		}
		entries = append(entries, &raftpb.Entry{Index: &entry.Index, Term: &entry.Term, Data: data})
	}
	if len(entries) == 0 {
		return nil, errors.New("the log is empty")
	}
	return entries, nil
}

func (e logEntry) asEtcdStoresIt() ([]byte, error) {
	var stored pb.InternalRaftRequest
	var err error
	switch e.Type {
	case "", "LeaseSilenceRequest": // These change no key.
		return nil, nil
	case "PutRequest":
		stored.Put = new(pb.PutRequest)
		err = proto.Unmarshal(e.Request, stored.Put)
	case "DeleteRangeRequest":
		stored.DeleteRange = new(pb.DeleteRangeRequest)
		err = proto.Unmarshal(e.Request, stored.DeleteRange)
	case "TxnRequest":
		stored.Txn = new(pb.TxnRequest)
		err = proto.Unmarshal(e.Request, stored.Txn)
	case "CompactionRequest":
		stored.Compaction = new(pb.CompactionRequest)
		err = proto.Unmarshal(e.Request, stored.Compaction)
	case "LeaseGrantRequest":
		stored.LeaseGrant = new(pb.LeaseGrantRequest)
		err = proto.Unmarshal(e.Request, stored.LeaseGrant)
	case "LeaseRevokeRequest":
		stored.LeaseRevoke = new(pb.LeaseRevokeRequest)
		err = proto.Unmarshal(e.Request, stored.LeaseRevoke)
	default:
		err = fmt.Errorf("etcd's model has no %s", e.Type)
	}
	if err != nil {
		return nil, err
	}
	return proto.Marshal(&stored)
}

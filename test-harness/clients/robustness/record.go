package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.uber.org/zap"
)

const (
	// clientsDirectory holds the clients' histories, in the format of etcd's reports.
	clientsDirectory = "clients"

	// endLimit is the time that a healthy cluster gets for the last write, and then for its events.
	endLimit = 20 * time.Second
)

// record runs a workload until the membership input ends, and saves the clients' histories. It
// saves them even if the run does not end in order, because they may show why.
func record(logger *zap.Logger, name string, membership io.Reader, directory string) error {
	chosen, known := workloads[name]
	if !known {
		return fmt.Errorf("there is no traffic %q", name)
	}
	lines := bufio.NewScanner(membership)
	if !lines.Scan() || len(strings.Fields(lines.Text())) == 0 {
		return errors.New("the first line of the input names no member")
	}
	first := strings.Fields(lines.Text())

	load := newLoad(logger, chosen)
	if err := traffic.CheckEmptyDatabaseAtStart(context.Background(), logger, first, load.clients); err != nil {
		return err
	}
	shared, err := load.startOnCluster(first)
	if err != nil {
		return err
	}
	current := members{}
	var histories []report.ClientReport
	for endpoints := first; ; endpoints = strings.Fields(lines.Text()) {
		departed, err := current.update(load, endpoints)
		if err != nil {
			return err
		}
		histories = append(histories, departed...)
		if !lines.Scan() {
			break
		}
	}

	shared.stop()
	current.stopTraffic()
	revision, writeErr := lastWrite(load, first)
	watched, watchErr := current.awaitEvents(revision)
	histories = slices.Concat(load.clients.Reports(), histories, watched)
	return errors.Join(lines.Err(), writeErr, watchErr, save(logger, chosen, histories, directory))
}

// lastWrite makes a write succeed, and returns its revision. etcd's validation needs such a write:
// it gives the writes with an unknown outcome a time before which they took effect.
func lastWrite(load *load, endpoints []string) (int64, error) {
	writer, err := load.clients.NewClient(endpoints)
	if err != nil {
		return 0, err
	}
	for deadline := time.Now().Add(endLimit); time.Now().Before(deadline); time.Sleep(traffic.RequestTimeout) {
		// Each attempt has its own value, so that the validation can find it in the log.
		value := strconv.Itoa(load.clients.IdentityProvider().NewRequestID())
		ctx, cancel := context.WithTimeout(context.Background(), endLimit/4)
		response, failure := writer.Put(ctx, "last", value)
		cancel()
		if failure == nil {
			return response.Header.Revision, nil
		}
		err = failure
	}
	return 0, fmt.Errorf("no write succeeded within %v after the traffic: %w", endLimit, err)
}

func save(logger *zap.Logger, chosen workload, histories []report.ClientReport, directory string) error {
	detail := report.TrafficDetail{ExpectUniqueRevision: chosen.traffic.ExpectUniqueRevision()}
	saved, err := report.NewTestReport(logger, filepath.Join(directory, clientsDirectory), nil, &detail)
	if err != nil {
		return err
	}
	saved.SetClientReports(histories)
	return saved.SaveEtcdData()
}

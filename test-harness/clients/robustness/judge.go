package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"time"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

// searchLimit bounds the search for a linearization. etcd's own tests allow the same time.
const searchLimit = 5 * time.Minute

// A verdict is the content of verdict.json: etcd's results, and how much they are based on.
type verdict struct {
	Assumptions   result `json:"assumptions"`
	Linearization result `json:"linearization"`
	Watch         result `json:"watch"`
	Serializable  result `json:"serializable"`
	Counts        counts `json:"counts"`
}

type result struct {
	Status  string `json:"status"`
	Message string `json:"message"`
}

type counts struct {
	Answered          int `json:"answered"`
	Failed            int `json:"failed"`
	ReadsAtRevision   int `json:"readsAtRevision"`
	Watches           int `json:"watches"`
	Events            int `json:"events"`
	PersistedRequests int `json:"persistedRequests"`
}

func judge(logger *zap.Logger, directory string) error {
	histories, err := report.LoadClientReports(filepath.Join(directory, clientsDirectory))
	if err != nil {
		return err
	}
	detail, err := report.LoadTrafficDetail(filepath.Join(directory, clientsDirectory))
	if err != nil {
		return err
	}
	log, err := os.Open(filepath.Join(directory, "log.jsonl"))
	if err != nil {
		return err
	}
	defer log.Close()
	persisted, err := persistedRequests(logger, log)
	if err != nil {
		return err
	}

	postponeFailedWrites(histories, persisted)
	config := validate.Config{ExpectRevisionUnique: detail.ExpectUniqueRevision}
	results := validate.ValidateAndReturnVisualize(logger, config, histories, persisted, searchLimit)
	if search := results.Linearization; search.Status == validate.Failure {
		if err := porcupine.VisualizePath(search.Model, search.Info, filepath.Join(directory, "history.html")); err != nil {
			return err
		}
	}
	text, err := json.MarshalIndent(verdict{
		Assumptions:   resultOf(results.Assumptions),
		Linearization: resultOf(results.Linearization.Result),
		Watch:         resultOf(results.Watch),
		Serializable:  resultOf(results.Serializable),
		Counts:        count(histories, persisted),
	}, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(directory, "verdict.json"), text, 0o644)
}

// resultOf names a skipped validation. etcd leaves its status empty, and counts that as a success.
func resultOf(outcome validate.Result) result {
	if outcome.Status == validate.Unknown {
		return result{Status: "Skipped"}
	}
	return result{Status: string(outcome.Status), Message: outcome.Message}
}

func count(histories []report.ClientReport, persisted []model.EtcdRequest) counts {
	total := counts{PersistedRequests: len(persisted)}
	for _, history := range histories {
		total.Watches += len(history.Watch)
		total.Events += history.WatchEventCount()
		for _, operation := range history.KeyValue {
			if operation.Output.(model.MaybeEtcdResponse).Error != "" {
				total.Failed++
				continue
			}
			total.Answered++
			if read := operation.Input.(model.EtcdRequest).Range; read != nil && read.Revision != 0 {
				total.ReadsAtRevision++
			}
		}
	}
	return total
}

// Robustness connects the robustness tests of etcd to a RaftCluster. The traffic, the model and the
// validation are etcd's. `bin/lab robustness` runs the cluster and its faults, and calls this program.
package main

import (
	"fmt"
	"os"

	"go.uber.org/zap"
)

const usage = `usage:
  robustness record etcd|kubernetes DIR
      Sends the traffic to the members, and saves what the clients saw in DIR/clients. Each line of
      the standard input lists all current members as HOST:PORT. The traffic ends with the input.
  robustness judge DIR
      Validates DIR/clients against the committed log in DIR/log.jsonl, and writes DIR/verdict.json.
      The exit code is 0 whenever there is a verdict.`

func main() {
	logger := zap.Must(zap.NewDevelopment(zap.AddStacktrace(zap.PanicLevel)))
	var err error
	switch words := os.Args[1:]; {
	case len(words) == 3 && words[0] == "record":
		err = record(logger, words[1], os.Stdin, words[2])
	case len(words) == 2 && words[0] == "judge":
		err = judge(logger, words[1])
	default:
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "robustness:", err)
		os.Exit(1)
	}
}

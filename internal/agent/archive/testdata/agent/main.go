// Command agent runs the task on its standard input, with the agent's files below the directory in its argument.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

func main() {
	var t task.Task
	if err := json.NewDecoder(os.Stdin).Decode(&t); err != nil {
		log.Fatal(err)
	}
	if _, err := (agent.Agent{Root: os.Args[1], Output: os.Stdout, Listen: "127.0.0.1:0"}).Do(context.Background(), t); err != nil {
		log.Fatal(err)
	}
}

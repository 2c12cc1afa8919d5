// An example consumer on franz-go. It joins the group.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	reset := kgo.NewOffset().AtCommitted()
	switch os.Getenv("RESET") {
	case "earliest":
		reset = kgo.NewOffset().AtStart()
	case "latest":
		reset = kgo.NewOffset().AtEnd()
	}
	isolation := kgo.ReadUncommitted()
	if os.Getenv("ISOLATION") == "read_committed" {
		isolation = kgo.ReadCommitted()
	}
	client, err := kgo.NewClient(
		kgo.SeedBrokers(os.Getenv("BOOTSTRAP")),
		kgo.ConsumerGroup(os.Getenv("GROUP")),
		kgo.ConsumeTopics(os.Getenv("TOPIC")),
		kgo.ConsumeResetOffset(reset),
		kgo.FetchIsolationLevel(isolation),
		kgo.DisableAutoCommit(),
	)
	if err != nil {
		log.Fatal(err)
	}
	ctx := context.Background()
	for {
		polled := client.PollFetches(ctx)
		if err := polled.Err(); err != nil {
			fmt.Println("error", err)
		}
		for _, record := range polled.Records() {
			value := "null"
			if record.Value != nil {
				value = string(record.Value)
			}
			fmt.Printf("read %d %s\n", record.Offset, value)
		}
		if err := client.CommitUncommittedOffsets(ctx); err != nil {
			log.Print(err)
		}
	}
}

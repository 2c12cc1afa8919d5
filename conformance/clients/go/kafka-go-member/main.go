// A group member for `serve --group` on kafka-go. It commits each record after processing it. With `auto` the library
// sends those commits periodically. With `default` it uses ReadMessage, which commits by itself.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/segmentio/kafka-go"
)

func main() {
	var commitInterval time.Duration
	if slices.Contains(os.Args, "auto") {
		commitInterval = 200 * time.Millisecond
	}
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:           []string{os.Getenv("BOOTSTRAP")},
		GroupID:           os.Getenv("GROUP"),
		Topic:             os.Getenv("TOPIC"),
		StartOffset:       kafka.LastOffset,
		IsolationLevel:    kafka.ReadCommitted,
		HeartbeatInterval: 200 * time.Millisecond,
		CommitInterval:    commitInterval,
		JoinGroupBackoff:  500 * time.Millisecond,
	})
	defer reader.Close()
	input := bufio.NewScanner(os.Stdin)
	next, commits := reader.FetchMessage, !slices.Contains(os.Args, "default")
	if !commits {
		next = reader.ReadMessage
	}
	for input.Text() != "close" {
		record, err := next(context.Background())
		if err == nil {
			fmt.Println("read", record.Partition, record.Offset)
			input.Scan()
			if commits {
				err = reader.CommitMessages(context.Background(), record)
			}
		}
		if err != nil {
			fmt.Println("error", err)
		}
	}
}

// A group member for `serve --group` on kafka-go. It commits each record.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"time"

	"github.com/segmentio/kafka-go"
)

func main() {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:           []string{os.Getenv("BOOTSTRAP")},
		GroupID:           os.Getenv("GROUP"),
		Topic:             os.Getenv("TOPIC"),
		StartOffset:       kafka.LastOffset,
		IsolationLevel:    kafka.ReadCommitted,
		HeartbeatInterval: 200 * time.Millisecond,
		JoinGroupBackoff:  500 * time.Millisecond,
	})
	defer reader.Close()
	input := bufio.NewScanner(os.Stdin)
	for input.Text() != "close" {
		record, err := reader.FetchMessage(context.Background())
		if err == nil {
			fmt.Println("read", record.Partition, record.Offset)
			input.Scan()
			err = reader.CommitMessages(context.Background(), record)
		}
		if err != nil {
			fmt.Println("error", err)
		}
	}
}

// An example consumer on kafka-go. It joins the group. kafka-go has no reset policy `none`, so that acts as `latest`.
package main

import (
	"context"
	"fmt"
	"os"

	"github.com/segmentio/kafka-go"
)

func main() {
	start, isolation := kafka.LastOffset, kafka.ReadUncommitted
	if os.Getenv("RESET") == "earliest" {
		start = kafka.FirstOffset
	}
	if os.Getenv("ISOLATION") == "read_committed" {
		isolation = kafka.ReadCommitted
	}
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:        []string{os.Getenv("BOOTSTRAP")},
		GroupID:        os.Getenv("GROUP"),
		Topic:          os.Getenv("TOPIC"),
		StartOffset:    start,
		IsolationLevel: isolation,
	})
	for {
		// ReadMessage also commits.
		if record, err := reader.ReadMessage(context.Background()); err != nil {
			fmt.Println("error", err)
		} else {
			value := "null"
			if record.Value != nil {
				value = string(record.Value)
			}
			fmt.Printf("read %d %s\n", record.Offset, value)
		}
	}
}

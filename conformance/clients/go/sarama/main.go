// An example consumer on Sarama. It joins the group.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/IBM/sarama"
)

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error { return nil }

func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for record := range claim.Messages() {
		value := "null"
		if record.Value != nil {
			value = string(record.Value)
		}
		fmt.Printf("read %d %s\n", record.Offset, value)
		session.MarkMessage(record, "")
	}
	return nil
}

func main() {
	config := sarama.NewConfig()
	config.Consumer.Return.Errors = true
	switch os.Getenv("RESET") {
	case "earliest":
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
	case "none":
		config.Consumer.Group.ResetInvalidOffsets = false
	}
	if os.Getenv("ISOLATION") == "read_committed" {
		config.Consumer.IsolationLevel = sarama.ReadCommitted
	}
	group, err := sarama.NewConsumerGroup([]string{os.Getenv("BOOTSTRAP")}, os.Getenv("GROUP"), config)
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		for failure := range group.Errors() {
			fmt.Println("error", failure)
		}
	}()
	// Consume returns at every rebalance.
	for err == nil {
		err = group.Consume(context.Background(), []string{os.Getenv("TOPIC")}, printer{})
	}
	fmt.Println("error", err)
}

// A group member for `serve --group` on Sarama. It auto-commits the records that it has marked, or with `manual`
// commits each one.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/IBM/sarama"
)

const interval = 200 * time.Millisecond

var manual = slices.Contains(os.Args, "manual")

// Sarama runs a goroutine per partition, and they take turns on standard input.
type application struct {
	turn  sync.Mutex
	input *bufio.Scanner
	stop  context.CancelFunc
}

func (*application) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (*application) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (a *application) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for record := range claim.Messages() {
		a.turn.Lock()
		fmt.Println("read", record.Partition, record.Offset)
		a.input.Scan()
		session.MarkMessage(record, "")
		if manual {
			session.Commit()
		}
		if a.input.Text() == "close" {
			a.stop()
		}
		a.turn.Unlock()
	}
	return nil
}

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V3_6_0_0
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Return.Errors = true
	config.Consumer.Group.Heartbeat.Interval = interval
	config.Consumer.Group.InstanceId = os.Getenv("INSTANCE")
	config.Consumer.Offsets.AutoCommit.Enable = !manual
	config.Consumer.Offsets.AutoCommit.Interval = interval
	group, err := sarama.NewConsumerGroup([]string{os.Getenv("BOOTSTRAP")}, os.Getenv("GROUP"), config)
	if err != nil {
		log.Fatal(err)
	}
	defer group.Close()
	go func() {
		for err := range group.Errors() {
			fmt.Println("error", err)
		}
	}()
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	handler := &application{input: bufio.NewScanner(os.Stdin), stop: stop}
	for ctx.Err() == nil {
		if err := group.Consume(ctx, []string{os.Getenv("TOPIC")}, handler); err != nil {
			fmt.Println("error", err)
			time.Sleep(interval)
		}
	}
}

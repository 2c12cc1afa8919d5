// A group member for `serve --group` on franz-go. Usage: franz-go-member consumer|cooperative|eager [MODE]
//
// Without a mode it auto-commits, and blocks rebalances while it has a record. `default` does not block them. With `manual`
// it commits each record itself, unless it has lost a partition since the poll. `manual unchecked` leaves that check out.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const interval = 200 * time.Millisecond

// The number of times that the client has lost partitions.
var revocations atomic.Int64

func countRevocation(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	if len(partitions) > 0 {
		revocations.Add(1)
	}
}

func options(manual bool) []kgo.Opt {
	all := []kgo.Opt{
		kgo.SeedBrokers(os.Getenv("BOOTSTRAP")),
		kgo.ConsumerGroup(os.Getenv("GROUP")),
		kgo.ConsumeTopics(os.Getenv("TOPIC")),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.HeartbeatInterval(interval),
	}
	if slices.Contains(os.Args, "consumer") {
		// 1.22.3 has only this way to select KIP-848.
		all = append(all, kgo.WithContext(context.WithValue(context.Background(), "opt_in_kafka_next_gen_balancer_beta", true)))
	}
	if slices.Contains(os.Args, "eager") {
		all = append(all, kgo.Balancers(kgo.RangeBalancer()))
	}
	if instance := os.Getenv("INSTANCE"); instance != "" {
		all = append(all, kgo.InstanceID(instance))
	}
	if manual {
		return append(all, kgo.DisableAutoCommit(), kgo.OnPartitionsRevoked(countRevocation), kgo.OnPartitionsLost(countRevocation))
	}
	if slices.Contains(os.Args, "default") {
		return append(all, kgo.AutoCommitInterval(interval))
	}
	// Without BlockRebalanceOnPoll, the client releases a partition while the application holds one of its records.
	return append(all, kgo.BlockRebalanceOnPoll(), kgo.AutoCommitInterval(interval))
}

func main() {
	manual := slices.Contains(os.Args, "manual")
	client, err := kgo.NewClient(options(manual)...)
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	input := bufio.NewScanner(os.Stdin)
	for input.Text() != "close" {
		before := revocations.Load()
		poll, cancel := context.WithTimeout(context.Background(), interval)
		polled := client.PollRecords(poll, 1)
		cancel()
		if err := polled.Err(); err != nil && !errors.Is(err, context.DeadlineExceeded) {
			fmt.Println("error", err)
		}
		for _, record := range polled.Records() {
			fmt.Println("read", record.Partition, record.Offset)
			input.Scan()
			if !manual || revocations.Load() != before && !slices.Contains(os.Args, "unchecked") {
				continue
			}
			if err := client.CommitRecords(context.Background(), record); err != nil {
				fmt.Println("error", err)
			}
		}
		client.AllowRebalance()
	}
}

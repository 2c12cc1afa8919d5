// Command kfake starts two kfake brokers on loopback, runs its arguments as a command with BOOTSTRAP set to their
// address, and exits with that command's code.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	err := run(os.Args[1:])
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(exit.ExitCode())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

func run(arguments []string) error {
	if len(arguments) == 0 {
		return errors.New("usage: with-cluster COMMAND [ARGUMENT...]")
	}
	cluster, err := kfake.NewCluster(kfake.NumBrokers(2), kfake.BrokerConfigs(map[string]string{
		"log.cleaner.backoff.ms":            "100",
		"group.consumer.session.timeout.ms": "10000",
	}))
	if err != nil {
		return err
	}
	defer cluster.Close()
	command := exec.Command(arguments[0], arguments[1:]...)
	command.Env = append(os.Environ(), "BOOTSTRAP="+cluster.ListenAddrs()[0])
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, os.Stdout, os.Stderr
	return command.Run()
}

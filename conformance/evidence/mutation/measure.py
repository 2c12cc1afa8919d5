#!/usr/bin/env python3
"""The census: plant mutants in Kafka 4.4.0's own code, and count those that the traces kill.

Fails if a mutant survives that killers.json records as killed.
"""

import argparse
import json
import random
import sys
from collections import Counter
from pathlib import Path

import yaml
from mutated_kafka import HERE, MutatedKafka, Recording, build, record

sys.path.append(str(HERE.parent))
import observations

KILLERS = HERE / "killers.json"
# The number of traces that each mutant meets alone. Those kill most mutants.
FIRST_TRIES = 3
# A mutant can change a state that most traces do not compare. It is given up after this many such traces.
UNCOMPARED_LIMIT = 12
# The most plays of one trace in the second phase, not counting the search for a culprit.
GROUPS_PER_TRACE = 4


def method_of(mutant: str) -> str:
    return mutant.partition(":")[0]


class Census:
    def __init__(self, traces: list[Recording], limit: int) -> None:
        self.kafka, self.traces, self.limit = MutatedKafka(), traces, limit
        self.killers: dict[str, str] = {}
        self.plays: Counter[str] = Counter()
        self.uncompared: Counter[str] = Counter()

    def plant(self, mutants: list[str], trace: Recording, is_retry: bool = False) -> None:
        """Plants the mutants together, and halves the group while responses differ. Only a lone mutant is killed."""
        responses = self.kafka.play(mutants, trace)
        if responses == trace.responses:
            return
        if len(mutants) > 1:
            self.plant(mutants[::2], trace)
            self.plant(mutants[1::2], trace)
        elif not self.kafka.changes_result(responses, trace):
            self.uncompared[mutants[0]] += 1
        elif self.kafka.is_sound(trace):
            self.killers[mutants[0]] = trace.name
            note = "" if responses[-1] else " (no response)"
            print(f"{mutants[0]} is killed by {trace.name}{note}", file=sys.stderr)
        elif is_retry:
            sys.exit(f"{mutants[0]} damages the driver, which then fails {trace.name} without a mutant")
        else:
            self.kafka.restart()
            if not self.kafka.is_sound(trace):
                sys.exit(f"{trace.name} does not repeat its result without a mutant")
            self.plant(mutants, trace, is_retry=True)

    def try_alone(self, mutant: str, protocol: str, known_killer: str | None) -> None:
        """Prefers the known killer, then the killers in the same method, then the protocol's widest traces."""
        nearby = Counter(name for other, name in self.killers.items() if method_of(other) == method_of(mutant))
        reaching = [trace for trace in self.traces if mutant in trace.reached]
        reaching.sort(
            key=lambda it: (
                it.name != known_killer,
                -nearby[it.name],
                not it.name.startswith(protocol),
                -len(it.reached),
            )
        )
        for trace in reaching[:FIRST_TRIES]:
            if mutant not in self.killers:
                self.plant([mutant], trace)

    def try_together(self, mutants: list[str], chance: random.Random) -> None:
        """One mutant can hide another, so the groups are random, and none has two mutants of one method."""
        for trace in self.traces:
            live = [it for it in mutants if it in trace.reached and it not in self.killers]
            live = [it for it in live if self.plays[it] < self.limit and self.uncompared[it] < UNCOMPARED_LIMIT]
            groups: list[dict[str, str]] = [{} for _ in range(GROUPS_PER_TRACE)]
            for mutant in sorted(live, key=self.plays.__getitem__):
                chance.shuffle(groups)
                if self.uncompared[mutant]:
                    self.plant([mutant], trace)
                else:
                    free = [group for group in groups if method_of(mutant) not in group]
                    if not free:
                        continue
                    free[0][method_of(mutant)] = mutant
                self.plays[mutant] += 1
            for group in filter(None, groups):
                self.plant(list(group.values()), trace)


def survivor_classes() -> dict[str, str]:
    groups = yaml.safe_load((HERE / "survivors.yaml").read_text())
    return {mutant: group["class"] for group in groups for mutant in group["mutants"]}


def print_rates(results: dict[str, str | None], protocols: dict[str, str]) -> None:
    """A survivor without a class counts as one that matters."""
    classes = survivor_classes()
    columns = ["killed", "matters", "unclassified", "harmless", "out-of-scope"]
    print(f"{'':<22}", *(f"{name:>12}" for name in [*columns, "raw rate", "that matter"]))
    for protocol in [*sorted({protocols[mutant] for mutant in results}), "all"]:
        chosen = [mutant for mutant in results if protocol in (protocols[mutant], "all")]
        counts = Counter("killed" if results[it] else classes.get(it, "unclassified") for it in chosen)
        totals = len(chosen), len(chosen) - counts["harmless"] - counts["out-of-scope"]
        rates = (f"{counts['killed'] / max(total, 1):>12.1%}" for total in totals)
        print(f"{protocol:<22}", *(f"{counts[name]:>12}" for name in columns), *rates)
    print(f"These are {len(results)} of the {len(protocols)} mutants.")


def print_one_way(mutants: list[str], traces: list[Recording]) -> None:
    """If a guard goes only one way, the traces may kill its negation, but cannot notice that it is missing."""
    seen = {direction for trace in traces for direction in trace.directions}
    for mutant in mutants:
        ways = [way for way in ("jumps", "continues") if f"{mutant} {way}" in seen]
        if len(ways) == 1:
            print(mutant.removesuffix(":negate"), "always", *ways)


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("the number must be positive")
    return int(text)


def part(text: str) -> tuple[int, int]:
    number, count = map(positive, text.split("/"))
    if number > count:
        raise argparse.ArgumentTypeError(f"there are only {count} parts")
    return number, count


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    which = parser.add_mutually_exclusive_group()
    which.add_argument("--survivors", action="store_true", help="run only the recorded survivors")
    which.add_argument("--no-survivors", action="store_true", help="run only the recorded kills, which is faster")
    which.add_argument("--recorded", action="store_true", help="print the rates of killers.json, and run nothing")
    which.add_argument("--one-way", action="store_true", help="print the jumps that go only one way, and plant nothing")
    parser.add_argument("--part", type=part, default=(1, 1), metavar="K/N", help="run the Kth of N parts")
    parser.add_argument("--methods", type=Path, default=HERE / "methods.txt", help="another list of methods")
    parser.add_argument("--sample", type=positive, metavar="N", help="run a random sample of N mutants")
    parser.add_argument("--seed", type=int, default=0, help="the seed of that sample and of the groups (default: 0)")
    parser.add_argument(
        "--max-traces", type=positive, default=sys.maxsize, metavar="N", help="give a mutant up after N traces"
    )
    parser.add_argument("--traces", type=Path, metavar="FOLDER", help="try only new traces, each in FOLDER/ID.yaml")
    parser.add_argument("--bless", action="store_true", help="record the results in killers.json")
    arguments = parser.parse_args()
    if not arguments.methods.is_file():
        parser.error(f"{arguments.methods} is not a file")
    if arguments.traces and not arguments.survivors:
        parser.error("--traces needs --survivors")
    return arguments


def select(mutants: list[str], recorded: dict[str, str | None], arguments: argparse.Namespace) -> list[str]:
    if arguments.sample:
        sample = set(random.Random(arguments.seed).sample(mutants, len(mutants))[: arguments.sample])
        mutants = [it for it in mutants if it in sample]
    if arguments.survivors or arguments.no_survivors:
        mutants = [it for it in mutants if it in recorded and bool(recorded[it]) == arguments.no_survivors]
    number, count = arguments.part
    return mutants[len(mutants) * (number - 1) // count : len(mutants) * number // count]


def main() -> None:
    arguments = parse_arguments()
    protocols = build(arguments.methods)
    recorded: dict[str, str | None] = json.loads(KILLERS.read_text())
    mutants = select(list(protocols), recorded, arguments) or sys.exit("no mutant is selected")
    if arguments.recorded:
        return print_rates({it: recorded[it] for it in mutants if it in recorded}, protocols)
    needed = sorted(
        {name for it in mutants for name in protocols[it].split(",")}
        | {killer.partition("/")[0] for killer in map(recorded.get, mutants) if killer}
    )
    traces = [trace for name in needed for trace in record(name, arguments.traces)] or sys.exit("no trace was found")
    if arguments.one_way:
        return print_one_way(mutants, traces)
    # A trace that reaches rare code is the most likely to kill a mutant that the first tries have left.
    reach = Counter(mutant for trace in traces for mutant in trace.reached)
    traces.sort(key=lambda trace: (-sum(len(traces) // reach[mutant] for mutant in trace.reached), trace.name))
    census = Census(traces, arguments.max_traces)
    try:
        for mutant in mutants:
            if recorded.get(mutant, "unknown"):
                census.try_alone(mutant, protocols[mutant].partition(",")[0], recorded.get(mutant))
        census.try_together(mutants, random.Random(arguments.seed))
    finally:
        census.kafka.stop()
    results = {mutant: census.killers.get(mutant) for mutant in mutants}
    for mutant in (it for it in mutants if not results[it]):
        print(f"{mutant} survives {census.plays[mutant]} of the {reach[mutant]} traces that reach it", file=sys.stderr)
    print_rates(results, protocols)
    if arguments.bless:
        KILLERS.write_text(json.dumps(json.loads(KILLERS.read_text()) | results, indent=0, sort_keys=True) + "\n")
        observations.record("mutation", KILLERS.name, "Kafka 4.4.0", is_partial=not recorded.keys() <= results.keys())
    elif lost := [it for it in mutants if recorded.get(it) and not results[it]]:
        sys.exit("\n".join(f"new survivor: {mutant}, which {recorded[mutant]} used to kill" for mutant in lost))


if __name__ == "__main__":
    main()

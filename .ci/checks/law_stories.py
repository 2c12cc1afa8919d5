"""The law `stories`: random stories keep the rules of docs/reference/stories.md.

verbs     Every verb happens in one of the stories of `stories.yaml`.
room      The largest bounds remove no violation, and allow no step that cannot happen.
growth    A step at the end removes no violation, unless the manual says that it changes the start or a routine step.
detour    A beginning that restores the leader and the ISR turns no violation into a pass or an impossible step.
prefix    An impossible step is also impossible without the later steps, unless one of those is its missing cause.
failover  A fail-over loses no violation that the story has with its `elect` written out.
delays    With `timing: any`, a further hold changes no verdict, unless the result named that hold.
export    The trace of a violation passes on its release. It fails with the fix, or the export says why it cannot.
          Only a story with `finish_fetch`, or with two replicas of a compacted log, may have no trace.
clients   `serve` plays the built-in consumer stories of a release, and the classic consumer's seek survives a restart.

A random story starts as a built-in story or one of `stories.yaml`, and then grows by steps of all of them.
"""

import json
import random
import re
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml
from law import Case, Judged, play

SAMPLES = yaml.safe_load(Path(".ci/checks/stories.yaml").read_text())
VERBS = yaml.safe_load(Path("model/src/story/verbs.yaml").read_text())
SCHEMAS = {one["title"]: one["properties"] for one in json.loads(Path("model/config.schema.json").read_text())["anyOf"]}
# This also keeps the searches after a pass short.
STATE_LIMIT = "--state-limit=4000"
LIMIT = 4

Step = str | dict[str, Any]


def verb(step: Step) -> str:
    return step.split()[0] if isinstance(step, str) else next(iter(step))


def is_routine(model: str, step: Step) -> bool:
    return "when" in VERBS[model]["verbs"].get(verb(step), {})


@dataclass(frozen=True)
class Story:
    configuration: str
    steps: list[Step]
    settings: dict[str, Any] = field(default_factory=dict)
    rules: dict[str, Any] = field(default_factory=dict)

    @classmethod
    def of(cls, file: dict[str, Any]) -> Story:
        return cls(file["configuration"], file["steps"], file.get("set", {}), file.get("rules", {}))

    @property
    def model(self) -> str:
        return self.configuration.split("/")[0]

    def __str__(self) -> str:
        file = {"configuration": self.configuration, "set": self.settings, "rules": self.rules, "steps": self.steps}
        return json.dumps({key: value for key, value in file.items() if value})


@dataclass(frozen=True)
class Result:
    # The cause of each violated property, if it has a fix.
    violated: dict[str, str | None]
    impossible: int | None
    is_whole: bool
    bounds: dict[str, Any] = field(repr=False)
    # The words of the holds that `timing: any` has left out.
    left_out: set[str] = field(repr=False)


class Laws:
    def __init__(self, folder: Path) -> None:
        self.file, self.report = folder / "story.yaml", folder / "report.json"
        self.judged: list[Judged] = []

    def judge(self, rule: str, holds: bool, *evidence: object) -> None:
        self.judged.append(Judged(rule, "" if holds else "\n".join(map(str, evidence))))

    def run(self, program: str, *arguments: str, given: str = "") -> subprocess.CompletedProcess[str]:
        command = [f"fencepost-{program}", *arguments]
        return subprocess.run(command, input=given, capture_output=True, text=True, check=False)

    def ask(self, command: str, story: Story, *flags: str) -> subprocess.CompletedProcess[str]:
        self.file.write_text(str(story))
        return self.run("model", command, str(self.file), STATE_LIMIT, *flags)

    def check(self, story: Story, *flags: str) -> Result | None:
        """Returns `None` if the checker refuses the file."""
        self.report.unlink(missing_ok=True)
        done = self.ask("check", story, "--threads=1", f"--json={self.report}", *flags)
        if done.returncode not in (0, 1, 2, LIMIT):
            self.judge("room", False, story, done.stderr)
        report = json.loads(self.report.read_text()) if self.report.exists() else {}
        if not report.get("verdicts"):
            return None
        first, *failures = report["verdicts"]
        violated = {one["name"]: one.get("kafka_bug") or one.get("finding") for one in failures}
        is_whole = first["story"]["limit"] is None and not report["cut"]
        left_out = {hold.split()[1] for one in first["story"]["left_out"] for hold in one["holds"]}
        return Result(violated, (first["story"]["impossible"] or {}).get("step"), is_whole, first["bounds"], left_out)

    def verbs(self, model: str) -> None:
        stories = [Story.of(file) for file in SAMPLES[model]["stories"]]
        for story in stories:
            result = self.check(story)
            self.judge("verbs", result is not None and result.is_whole and not result.impossible, story, result)
        missing = set(VERBS[model]["verbs"]) - {verb(step) for story in stories for step in story.steps}
        self.judge("verbs", not missing, f"no story of {model} has {sorted(missing)}")

    def room(self, story: Story, own: Result, dice: random.Random) -> None:
        schema, budgets = SCHEMAS[story.model]["set"]["properties"], SAMPLES[story.model]["budgets"]
        largest = {key: schema[key]["maximum"] for key in budgets["counts"]} | budgets["others"]
        # Some budgets share the model's epochs, so not all can have their maximum at once.
        while (other := self.check(roomy := replace(story, settings=largest | story.settings))) is None and largest:
            largest = dict(dice.sample(list(largest.items()), len(largest) * 2 // 3))
        # A story that has no room for `grip` names the property that it leaves unchecked.
        if largest and other and other.is_whole and other.bounds.get("grip") == own.bounds.get("grip"):
            is_kept = own.violated.keys() <= other.violated.keys() and own.impossible in (None, other.impossible)
            self.judge("room", is_kept, roomy, own, other)

    def is_early(self, story: Story, violated: str) -> bool:
        """True if the violation does not need what happens after the last step."""
        text = self.ask("show", story, f"--violates={violated}").stdout
        step = re.search(rf"(?m)^Step (\d+) violates\s+{violated}\b", text)
        last = re.search(rf"(?m)^\[{len(story.steps)}\] .*\n(?:\[.*\n)* *(\d+) ", text)
        return bool(step and last and int(step[1]) <= int(last[1]))

    def growth(self, story: Story, own: Result, step: Step, other: Result) -> None:
        sample = SAMPLES[story.model]
        if is_routine(story.model, step) or verb(step) in sample["earlier"] or not own.violated:
            return
        if any(own.bounds[key] != other.bounds[key] for key in sample["start"]):
            return
        lost = [name for name in own.violated if name not in other.violated and self.is_early(story, name)]
        self.judge("growth", not lost, story, f"and then {step} loses {lost}")

    def detour(self, story: Story, own: Result, dice: random.Random) -> None:
        detours = SAMPLES[story.model].get("detours")
        # A routine step that the story names waits from the start, so the detour may not get it.
        if not detours or not own.violated or "start.isr" in story.settings:
            return
        if any(is_routine(story.model, step) for step in story.steps):
            return
        longer = replace(story, steps=dice.choice(detours) + story.steps)
        other = self.check(longer)
        self.judge("detour", other is not None and (bool(other.violated) or not other.is_whole), longer, own, other)

    def prefix(self, story: Story, own: Result, step: int) -> None:
        other = self.check(shorter := replace(story, steps=story.steps[:step]))
        if other is None or any(own.bounds[key] != other.bounds[key] for key in SAMPLES[story.model]["start"]):
            return
        # A later step can name the very routine step or election that this one needs. The story then contradicts itself
        # with that step alone.
        needed = set(re.findall(r"\b[A-D]\b", str(shorter.steps[-1])))
        elections = [one for one in story.steps[step:] if verb(one) == "elect" and needed & set(str(one))]
        later = elections + [one for one in story.steps[step:] if is_routine(story.model, one)]
        is_told = other.is_whole and not other.impossible
        ends = (self.check(replace(story, steps=[*shorter.steps, one])) for one in later)
        self.judge("prefix", not is_told or any(one and one.impossible for one in ends), story, own, other)

    def fail_over(self, dice: random.Random) -> None:
        """A loses its leadership, B writes, and A is elected again. Holds and late routine steps surround that."""

        def some(*steps: Step) -> list[Step]:
            return dice.sample(steps, dice.randint(0, len(steps)))

        loss, back = dice.choice([("crash A", "start A"), ("stop A", "start A"), ("fence A", "unfence A")])
        hold = dice.choice(["hold A B", "hold A B", "hold A C", "hold B C", "hold A"])
        before: list[Step] = [*some("produce A"), hold, *some("produce A"), loss]
        late = some("metadata C", dice.choice(["checkpoint B", "checkpoint C", "poll C"]))
        after: list[Step] = ["produce B", *some("produce B"), "release", back, "elect A", *some("produce A"), *late]
        rules = dice.choice([{}, {"KIP-207": "applied"}])
        # Before KIP-320, a replica that misses an election does harm.
        release = dice.choice(["0.11.0", "1.1", "2.0.1", dice.choice(SAMPLES["replication"]["releases"])])
        story = Story(f"replication/{release}", before + after, {}, rules)
        # An `elect` alone could also come before the controller has noticed the crash, which is no fail-over.
        election = ["elect B"] if loss == "fence A" else ["fence A", "elect B"]
        written = self.check(replace(story, steps=[*before, *election, *after]))
        if written and written.violated and written.is_whole and not written.impossible:
            own = self.check(story)
            is_kept = own is not None and (written.violated.keys() <= own.violated.keys() or not own.is_whole)
            self.judge("failover", is_kept, story, own, written)

    def delays(self, story: Story, dice: random.Random) -> None:
        """The search must be whole, so this shortens the story until it is."""
        while not ((own := self.check(story, "--timing=any")) and own.is_whole) and len(story.steps) > 1:
            story = replace(story, steps=story.steps[: len(story.steps) * 2 // 3])
        if own is None or not own.is_whole:
            return
        vocabulary = VERBS[story.model]
        words = vocabulary["nodes"].split() + [name for name in vocabulary["verbs"] if is_routine(story.model, name)]
        for word in dice.sample([word for word in words if word not in own.left_out], 4):
            other = self.check(held := replace(story, steps=[f"hold {word}", *story.steps]), "--timing=any")
            is_same = other is not None and other.violated.keys() == own.violated.keys()
            self.judge("delays", is_same and bool(other and other.impossible) == bool(own.impossible), held, own, other)

    def export(self, story: Story, own: Result, violated: str) -> None:
        shown = self.ask("show", story, f"--violates={violated}", "--format=yaml")
        # The reference of the verbs says that such a story has no trace.
        if "finish_fetch" in str(story):
            self.judge("export", not shown.stdout and "has no traces" in shown.stderr, story, violated, shown.stderr)
            return
        if not shown.stdout:
            # The manual says that a compaction trace has one clock, and that its follower copies everything at once.
            has_follower = story.model == "compaction" and own.bounds["replicas"] > 1
            is_refused = shown.returncode == 2 and "set replicas=1" in shown.stderr
            self.judge("export", has_follower and is_refused, story, violated, shown.stderr)
            return
        on_release = self.run("conformance", "replay", "-", given=shown.stdout)
        self.judge("export", on_release.returncode == 0, story, violated, on_release.stdout, on_release.stderr)
        if cause := own.violated[violated]:
            fixed = self.run("conformance", "replay", "-", f"--rule={cause}=applied", given=shown.stdout)
            expected = 0 if "cannot tell the bug from its fix" in shown.stderr else 1
            self.judge("export", fixed.returncode == expected, story, violated, cause, shown.stderr, fixed.stderr)

    def two_replicas(self) -> None:
        """Few random stories meet the refusal for two replicas, so every run exports one that does."""
        steps = "append k, append k tombstone, tick, append l, read, clean, append l, clean, read, elect B"
        story, violated = Story("compaction/3.0", [*steps.split(", ")]), "delete-retention-honoured"
        own = self.check(story)
        if own and violated in own.violated:
            self.export(story, own, violated)
        else:
            self.judge("export", False, story, f"no longer violates {violated}", own)

    def clients(self) -> None:
        trace = self.file.with_name("trace.yaml")
        for name in "stories/kip-320-consumer", "stories/kip-320-consumer-fixed":
            trace.write_text(self.run("model", "show", name, "--format=yaml").stdout)
            served = self.run("conformance", "serve", str(trace), "--", "false")
            self.judge("clients", "ended early" in served.stdout + served.stderr, name, served.stdout, served.stderr)
        # Kafka 4.4.0's classic consumer asks its old leader after this seek, and the newer consumer does not.
        seeks = self.ask("show", Story("consumer/4.4", ["append A", "restart", "seek 0 1"]), "--format=yaml").stdout
        newer = self.run("conformance", "replay", "-", "--rule=classic_seek=false", given=seeks)
        self.judge("clients", newer.returncode == 1, newer.stdout, newer.stderr)

    def grow(self, model: str, dice: random.Random, length: int) -> None:
        starts = [*built_in(model), *map(Story.of, SAMPLES[model]["stories"])]
        story = dice.choice(starts)
        if dice.random() < 0.4:
            story = replace(story, configuration=f"{model}/{dice.choice(SAMPLES[model]['releases'])}", rules={})
        story = replace(story, steps=story.steps[: dice.randint(len(story.steps) // 2, 2 * len(story.steps))])
        own, steps = self.check(story), [step for one in starts for step in one.steps]
        if own is not None:
            self.detour(story, own, dice)
        for _ in range(2 * length):
            if own is None or own.impossible or not own.is_whole or len(story.steps) >= length:
                break
            step = renamed(dice.choice(steps), SAMPLES[model]["peers"], dice)
            at = len(story.steps) if dice.random() < 0.7 else dice.randrange(len(story.steps))
            longer = replace(story, steps=[*story.steps[:at], step, *story.steps[at:]])
            if (other := self.check(longer)) is None:
                continue
            if at == len(story.steps):
                self.growth(story, own, step, other)
            if other.impossible and other.impossible < len(longer.steps):
                self.prefix(longer, other, other.impossible)
            if other.impossible and dice.random() < 0.3:
                self.room(longer, other, dice)
            if other.is_whole and not other.impossible:
                story, own = longer, other
        if own is not None:
            self.room(story, own, dice)
            self.detour(story, own, dice)
            self.delays(story, dice)
            for violated in own.violated:
                self.export(story, own, violated)


def built_in(model: str) -> Iterator[Story]:
    stories = (Story.of(yaml.safe_load(file.read_text())) for file in sorted(Path("model/stories").glob("*.yaml")))
    return (story for story in stories if story.model == model)


def renamed(step: Step, peers: list[str], dice: random.Random) -> Step:
    """Returns the step as it is, or with its brokers, keys or members exchanged."""
    names = dict(zip(peers, dice.sample(peers, len(peers)) if dice.random() < 0.5 else peers, strict=True))
    result: Step = json.loads(re.sub(rf"\b({'|'.join(peers)})\b", lambda name: names[name[0]], json.dumps(step)))
    return result


def stories(case: Case) -> list[Judged]:
    """The models take turns. A model's first case also has its fixed stories, and every third story is long."""
    model, case = case.turn(list(VERBS))
    with tempfile.TemporaryDirectory() as folder:
        laws = Laws(Path(folder))
        if case.number == 0:
            laws.verbs(model)
            if model == "consumer":
                laws.clients()
            if model == "compaction":
                laws.two_replicas()
        if model == "replication":
            laws.fail_over(case.dice)
        laws.grow(model, case.dice, 24 if case.number % 3 == 1 else 12)
    return laws.judged


if __name__ == "__main__":
    play("stories", stories, "verbs", "room")

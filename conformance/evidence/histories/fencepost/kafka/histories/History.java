package fencepost.kafka.histories;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A setup and a list of steps. The seed also fixes the member ids that Kafka generates. */
record History(long seed, Set<Setup.Option> options, List<Step> steps) {
    private static final List<Step.Kind> STARTS = List.of(Step.Kind.START_CLASSIC, Step.Kind.START_CONSUMER, Step.Kind.START_STREAMS);
    private static final Set<Step.Kind> DELAYING = Set.of(Step.Kind.DELAY, Step.Kind.COMMIT, Step.Kind.TRANSACTIONAL_COMMIT);

    /** Each history leaves out most kinds of step, so that the others occur often enough to interact (swarm testing). */
    static History draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Set<Setup.Option> options = new TreeSet<>();
        for (Setup.Option option : Setup.Option.values()) {
            if (random.nextInt(option == Setup.Option.TWO_MEMBERS_AT_MOST ? 10 : 2) == 0) {
                options.add(option);
            }
        }
        List<Step.Kind> starts = new ArrayList<>(List.of(STARTS.get(random.nextInt(5) / 2)));
        STARTS.stream().filter(kind -> random.nextInt(5) < 2).forEach(starts::add);
        // Most histories keep their members for long. In the others, the group's members and protocol change all the time.
        int churn = random.nextInt(4) == 0 ? 12 : 1;
        int percent = random.nextInt(15, 60);
        List<Step.Kind> urn = new ArrayList<>();
        for (Step.Kind kind : Step.Kind.values()) {
            if (STARTS.contains(kind) ? starts.contains(kind) : kind.essential || random.nextInt(100) < percent) {
                urn.addAll(Collections.nCopies(kind.weight * random.nextInt(1, 4) * (STARTS.contains(kind) ? churn : 1), kind));
            }
        }
        int seats = random.nextInt(churn > 1 ? 3 : 8) == 0 ? 1 : random.nextInt(2, Step.SEATS + 1);
        List<Step> steps = new ArrayList<>();
        Set<Integer> started = new HashSet<>();
        int seat = 0;
        for (int left = random.nextInt(15, 70); left > 0; left--) {
            // Races need several steps of one client in a row.
            seat = random.nextBoolean() ? seat : random.nextInt(seats);
            List<Step.Kind> kinds = started.add(seat) ? starts : urn;
            for (Step.Kind kind = kinds.get(random.nextInt(kinds.size())); kind != null; kind = sequel(kind, urn, random)) {
                steps.add(new Step(kind, seat, random.nextInt(Step.CHOICES)));
            }
        }
        // A delayed request usually arrives a few steps later.
        for (int at = steps.size() - 1; at >= 0; at--) {
            if (DELAYING.contains(steps.get(at).kind()) && random.nextInt(4) > 0) {
                steps.add(Math.min(steps.size(), at + random.nextInt(2, 12)), new Step(Step.Kind.DELIVER, steps.get(at).seat(), 0));
            }
        }
        return new History(seed, options, steps);
    }

    /** A step often needs another one to have an effect. Returns that step's kind, or null. */
    private static Step.Kind sequel(Step.Kind kind, List<Step.Kind> urn, SplittableRandom random) {
        List<Step.Kind> sequels = switch (kind) {
            case START_CLASSIC, START_CONSUMER, START_STREAMS -> List.of(Step.Kind.RUN, Step.Kind.RUN, Step.Kind.POLL);
            case SUBSCRIBE, ADD_PARTITION, DELETE_OR_CREATE_TOPIC -> List.of(Step.Kind.DELAY, Step.Kind.HEARTBEAT, Step.Kind.LOSE_RESPONSE);
            case DELAY, UNSUBSCRIBE -> List.of(Step.Kind.SUBSCRIBE, Step.Kind.POLL);
            case POLL, HEARTBEAT, RUN -> List.of(Step.Kind.COMMIT, Step.Kind.SUBSCRIBE, Step.Kind.DELAY);
            case TRANSACTIONAL_COMMIT -> List.of(Step.Kind.END_TRANSACTION, Step.Kind.COMMIT);
            default -> List.of();
        };
        int index = random.nextInt(sequels.size() + 1);
        return index < sequels.size() && urn.contains(sequels.get(index)) ? sequels.get(index) : null;
    }

    /** Removes steps, options and choices for as long as the history still fails. */
    History shrink(Predicate<History> fails) {
        History best = withoutSteps(fails, steps.size() / 2);
        for (Setup.Option option : options) {
            Set<Setup.Option> fewer = new TreeSet<>(best.options);
            fewer.remove(option);
            best = best.or(new History(seed, fewer, best.steps), fails);
        }
        for (int at = 0; at < best.steps.size(); at++) {
            // The first mask clears the whole choice, which saves most of the runs.
            for (int mask : new int[] {Step.CHOICES - 1, 1, 2, 4, 8, 16, 32}) {
                Step step = best.steps.get(at);
                if ((step.choice() & mask) != 0) {
                    List<Step> simpler = new ArrayList<>(best.steps);
                    simpler.set(at, new Step(step.kind(), step.seat(), step.choice() & ~mask));
                    best = best.or(new History(seed, best.options, simpler), fails);
                }
            }
        }
        for (History before = null; best != before;) {
            before = best;
            best = best.withoutSteps(fails, 2);
        }
        return best;
    }

    private History withoutSteps(Predicate<History> fails, int longestRun) {
        History best = this;
        for (int run = longestRun; run > 0; run /= 2) {
            for (int end = best.steps.size(); end > 0; end -= run) {
                List<Step> fewer = new ArrayList<>(best.steps);
                fewer.subList(Math.max(0, end - run), end).clear();
                best = best.or(new History(seed, options, fewer), fails);
            }
        }
        return best;
    }

    private History or(History candidate, Predicate<History> fails) {
        return fails.test(candidate) ? candidate : this;
    }
}

package com.rechain.dao.e2e.simulation;

import com.rechain.dao.e2e.simulation.act.Act;
import com.rechain.dao.e2e.simulation.act.Advice;
import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.act.Deed;
import com.rechain.dao.e2e.simulation.act.MeetingActs;
import com.rechain.dao.e2e.simulation.act.Patience;
import com.rechain.dao.e2e.simulation.act.Step;
import com.rechain.dao.e2e.simulation.check.Inspector;
import com.rechain.dao.e2e.simulation.model.Breach;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends steps to a new space, and compares the platform with the model after each. */
final class Simulation {
    /** An advice can meet a further refusal with an advice of its own. */
    private static final int MAX_ADVICE_DEPTH = 3;

    /** A breach, and the steps that led to it. */
    record Failure(Breach breach, List<Step> steps) {}

    private final Setting setting;
    private final Duration patience;
    private final Club club;
    private final Inspector inspector;
    private final List<Step> taken = new ArrayList<>();
    private final List<Deed> deeds = new ArrayList<>();

    /** All changes so far. The model is made anew from them, so that orders can be tried. */
    private List<Consumer<Model>> history = List.of();

    private Model model;

    /**
     * @param patience how long pages may take to agree
     */
    Simulation(Setting setting, Duration patience) {
        this.setting = setting;
        this.patience = patience;
        club = new Club(setting);
        inspector = new Inspector(club);
        if (setting.hasMeeting()) {
            history = List.of(MeetingActs.notice(setting, club));
        }
        model = modelAfter(history);
    }

    /** All requests so far, with those that an advice has led to. */
    List<Deed> deeds() {
        return deeds;
    }

    /**
     * @param next the one or two steps that are sent next; none at the end
     */
    Optional<Failure> run(Function<Model, List<Step>> next) {
        try {
            settle(List.of());
            for (List<Step> steps = next.apply(model);
                    !steps.isEmpty();
                    steps = next.apply(model)) {
                taken.addAll(steps);
                List<Deed> done = send(steps);
                if (steps.size() == 1 && steps.getFirst().insists()) {
                    done.forEach(deed -> follow(deed, 0));
                }
            }
            send(List.of(Step.of(Name.OLGA, Act.CANCEL)));
            send(List.of(Step.of(Name.OLGA, Act.FINISH)));
            Patience.until(
                    patience.multipliedBy(2),
                    () -> {
                        inspector.inspectRecords(model);
                        return model;
                    });
            return Optional.empty();
        } catch (Breach breach) {
            return Optional.of(new Failure(breach, List.copyOf(taken)));
        }
    }

    Optional<Failure> replay(List<Step> steps) {
        List<Step> left = new ArrayList<>(steps);
        return run(_ -> {
            int count = left.size() > 1 && left.get(1).isTogether() ? 2 : Math.min(1, left.size());
            List<Step> next = List.copyOf(left.subList(0, count));
            left.subList(0, count).clear();
            return next;
        });
    }

    private List<Deed> send(List<Step> steps) {
        Model before = model;
        List<Deed> done =
                SideBySide.map(steps, steps.size(), step -> step.perform(before, club)).stream()
                        .flatMap(Optional::stream)
                        .toList();
        deeds.addAll(done);
        if (!done.isEmpty()) {
            settle(done);
        }
        return done;
    }

    /**
     * Each step of an advice must succeed, if need be by the advice of another refusal. Only the
     * last may be refused for good, for another reason.
     */
    private boolean follow(Deed refused, int depth) {
        List<Step> advice = Advice.after(refused, model);
        for (Step step : advice) {
            for (Deed deed : send(List.of(step))) {
                boolean mayFail =
                        !Advice.promisesSuccess(refused)
                                && !deed.reply()
                                        .text("detail")
                                        .equals(refused.reply().text("detail"));
                boolean isLast = step.equals(advice.getLast());
                Rule.ADVICE.require(
                        deed.reply().succeeded()
                                || (mayFail
                                        && ((depth < MAX_ADVICE_DEPTH && follow(deed, depth + 1))
                                                || isLast)),
                        "the advice of " + refused.refusal() + " fails",
                        "%s got %s, and then %s got %s"
                                .formatted(
                                        refused.step(),
                                        refused.reply().body(),
                                        step,
                                        deed.reply().body()));
            }
        }
        return !advice.isEmpty();
    }

    /** Two steps at the same time must have the effect of one of their two orders. */
    private void settle(List<Deed> done) {
        Set<Name> involved =
                done.stream()
                        .flatMap(deed -> Stream.of(deed.step().who(), deed.step().whom()))
                        .collect(Collectors.toSet());
        List<List<Deed>> orders = done.size() < 2 ? List.of(done) : List.of(done, done.reversed());
        List<List<Consumer<Model>>> possible =
                passing(orders.stream().map(this::historyWith).toList(), this::modelAfter);
        history =
                Patience.until(
                        patience,
                        () ->
                                passing(
                                                possible,
                                                one -> inspector.inspect(modelAfter(one), involved))
                                        .getFirst());
        model = modelAfter(history);
    }

    private List<Consumer<Model>> historyWith(List<Deed> order) {
        List<Consumer<Model>> longer = new ArrayList<>(history);
        order.forEach(deed -> longer.add(deed::applyTo));
        return longer;
    }

    /** Those that pass a check. If none does, it throws the first breach. */
    private static <T> List<T> passing(List<T> some, Consumer<T> check) {
        List<T> passed = new ArrayList<>();
        List<Breach> breaches = new ArrayList<>();
        for (T one : some) {
            try {
                check.accept(one);
                passed.add(one);
            } catch (Breach breach) {
                breaches.add(breach);
            }
        }
        if (passed.isEmpty()) {
            breaches.stream().skip(1).forEach(breaches.getFirst()::addSuppressed);
            throw breaches.getFirst();
        }
        return passed;
    }

    private Model modelAfter(List<Consumer<Model>> changes) {
        Model made = new Model(setting);
        changes.forEach(change -> change.accept(made));
        return made;
    }
}

package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.e2e.simulation.model.Desk;
import com.rechain.dao.e2e.simulation.model.Item;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What a refusal tells a person to do, as steps. The last one does what they wanted. */
public final class Advice {
    private Advice() {}

    /** Empty if the refusal is final. */
    public static List<Step> after(Deed refused, Model model) {
        Step step = refused.step();
        if (!step.act().allowed().contains(step.who())) {
            return List.of();
        }
        return switch (refused.refusal()) {
            case "not-present" ->
                    isRunning(model, step)
                            ? List.of(Step.of(Name.OLGA, Act.CHECK_IN, step.who(), 0), step)
                            : List.of();
            case "vote-open", "vote-undecided" -> List.of(Step.of(Name.OLGA, Act.CANCEL), step);
            case "amendment-undecided" -> decideAmendments(step, model.meetings.getLast());
            case "item-voted" ->
                    step.act() == Act.OPEN
                            ? List.of(Step.of(step.who(), Act.REPEAT, step.whom(), step.number()))
                            : callOff(refused, model.openPoll().isPresent());
            case "text-changed", "precondition-failed" ->
                    step.act().isEdit()
                            ? List.of(
                                    Step.of(
                                            step.who(),
                                            step.act(),
                                            step.whom(),
                                            step.number() & ~1))
                            : reword(step, refused.reply().text("detail"));
            case "second-officer-needed" -> secondOfficer(step, model);
            case "proxy-limit", "proxy-chain" ->
                    refused.reply().json().has("held")
                            ? endProxies(step, model)
                            : anotherHolder(step, model);
            default -> List.of();
        };
    }

    /** These send a person to the desk, or make them give up a vote. That must not be in vain. */
    public static boolean promisesSuccess(Deed refused) {
        return refused.refusal().equals("not-present") || refused.step().act() == Act.CALL_OFF;
    }

    private static boolean isRunning(Model model, Step step) {
        return model.openPoll().isPresent() && model.members.containsKey(step.who());
    }

    private static List<Step> decideAmendments(Step step, Meeting meeting) {
        if (step.act() == Act.OPEN_AMENDMENT) {
            return List.of(Step.of(Name.OLGA, Act.ADMIT, Name.OLGA, step.number()), step);
        }
        Item item = Turn.pick(meeting.items, step.number());
        return Stream.concat(
                        item.amendments.stream()
                                .filter(amendment -> amendment.waits)
                                .map(amendment ->
                                        Step.of(
                                                Name.OLGA,
                                                Act.REFUSE,
                                                Name.OLGA,
                                                meeting.amendments().indexOf(amendment))),
                        Stream.of(step))
                .toList();
    }

    private static List<Step> callOff(Deed refused, boolean isVoting) {
        if (refused.step().act() != Act.CALL_OFF) {
            return List.of();
        }
        return refused.reply().text("detail").contains("Cancel it first")
                ? List.of(Step.of(Name.OLGA, Act.CANCEL), refused.step())
                : Stream.of(Act.CLOSE, Act.END, Act.FINISH)
                        .skip(isVoting ? 0 : 1)
                        .map(act -> Step.of(Name.OLGA, act))
                        .toList();
    }

    private static List<Step> reword(Step step, String detail) {
        return detail.contains("reworded")
                        && Set.of(Act.ADMIT, Act.ADOPT, Act.OPEN_AMENDMENT).contains(step.act())
                ? List.of(Step.of(Name.OLGA, Act.REWORD, Name.OLGA, 2 * step.number()), step)
                : List.of();
    }

    private static List<Step> secondOfficer(Step step, Model model) {
        Name other = step.who() == Name.OLGA ? Name.SAM : Name.OLGA;
        return step.act() == Act.CONFIRM_PROXY && model.members.containsKey(other)
                ? List.of(Step.of(other, step.act(), step.whom(), 0))
                : List.of();
    }

    /** Those that the giver holds. */
    private static List<Step> endProxies(Step step, Model model) {
        Name holder = step.act() == Act.GIVE_PROXY ? step.who() : step.whom();
        Desk desk = model.meetings.getLast().desk;
        return Stream.concat(
                        Arrays.stream(Name.values())
                                .filter(giver ->
                                        desk.proxies.get(giver) == holder
                                                || (desk.waiting.containsKey(giver)
                                                        && desk.waiting.get(giver).holder()
                                                                == holder))
                                .map(giver -> Step.of(Name.OLGA, Act.END_PROXY, giver, 0)),
                        Stream.of(step))
                .filter(_ -> step.act() != Act.UNDO && step.act() != Act.UNDO_BY_TWO)
                .toList();
    }

    /** Someone who is in, and holds no proxy. */
    private static List<Step> anotherHolder(Step step, Model model) {
        Desk desk = model.meetings.getLast().desk;
        return desk.present.stream()
                .filter(holder ->
                        holder != step.who()
                                && model.members.containsKey(holder)
                                && !desk.proxies.containsValue(holder))
                .filter(_ -> step.act() == Act.GIVE_PROXY)
                .limit(1)
                .map(holder -> Step.of(step.who(), Act.GIVE_PROXY, holder, 0))
                .toList();
    }
}

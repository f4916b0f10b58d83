package com.rechain.dao.e2e.simulation.act;

import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One act of one person, such as "SAM CHECK_IN ANA". It has no ids, so it can be done in any space
 * and after any other steps.
 *
 * @param whom the person themselves if the act is about no other
 * @param isTogether whether it is sent at the same time as the step before; written as a first "&"
 * @param insists whether the person follows the advice of a refusal; written as a last "!"
 */
public record Step(Name who, Act act, Name whom, int number, boolean isTogether, boolean insists) {
    private static final Pattern FORM =
            Pattern.compile("(& )?([A-Z]+) ([A-Z_]+)(?: ([A-Z]+))?(?: (\\d+))?( !)?");

    public static Step of(Name who, Act act) {
        return of(who, act, who, 0);
    }

    public static Step of(Name who, Act act, Name whom, int number) {
        return new Step(who, act, whom, number, false, false);
    }

    /** Reads steps that are separated by commas. */
    public static List<Step> listOf(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).map(Step::parse).toList();
    }

    public static String textOf(List<Step> steps) {
        return steps.stream().map(Step::toString).collect(Collectors.joining(", "));
    }

    private static Step parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a step like \"& SAM ENTER_PROXY ANA 4 !\"");
        }
        return new Step(
                Name.valueOf(parts.group(2)),
                Act.valueOf(parts.group(3)),
                Name.valueOf(Objects.requireNonNullElse(parts.group(4), parts.group(2))),
                Integer.parseInt(Objects.requireNonNullElse(parts.group(5), "0")),
                parts.group(1) != null,
                parts.group(6) != null);
    }

    public Step with(boolean together, boolean insisting) {
        return new Step(who, act, whom, number, together, insisting);
    }

    /** Sends it. Empty if it lacks what it is about, such as a vote or an account. */
    public Optional<Deed> perform(Model model, Club club) {
        try {
            return Optional.of(act.perform(new Turn(this, model, club)));
        } catch (Turn.Impossible _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return (isTogether ? "& " : "")
                + who
                + " "
                + act
                + (whom == who ? "" : " " + whom)
                + (number == 0 ? "" : " " + number)
                + (insists ? " !" : "");
    }
}

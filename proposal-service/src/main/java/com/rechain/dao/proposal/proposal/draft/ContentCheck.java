package com.rechain.dao.proposal.proposal.draft;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.text.Lookalikes;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.action.ActionPlanReader;
import com.rechain.dao.proposal.proposal.content.ProposalContent;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Validates the content of a proposal and collects all errors. Lengths are in code points. */
public final class ContentCheck {
    public static final List<String> BASIC_CHOICES = List.of("For", "Against", "Abstain");

    static final List<String> VETO_CHOICES = List.of("For", "Against", "Abstain", "Veto");

    private static final int MAX_LABELS = 10;
    private static final TextRule TITLE = TextRule.line(1, 200);
    private static final TextRule BODY = TextRule.lines(0, 50_000);
    private static final TextRule CHOICE = TextRule.line(1, 200);
    private static final TextRule LABEL = TextRule.line(1, 40);

    private final ProposalContent content;
    private final List<FieldError> errors = new ArrayList<>();

    private ContentCheck(ProposalContent content) {
        this.content = content;
    }

    /** The result of the check. */
    public sealed interface Verdict {
        /** The content is valid. This is its stored form. */
        record Valid(Wording wording) implements Verdict {}

        /** The content has these errors. */
        record Invalid(List<FieldError> errors) implements Verdict {}
    }

    /** Checks {@code content} after normalizing it. {@code plans} reads the actions. */
    static Verdict check(ProposalContent content, ActionPlanReader plans) {
        Verdict verdict = new ContentCheck(content.normalized()).verdict(plans);
        return verdict instanceof Verdict.Valid(Wording wording)
                        && VotingSystems.rulesOf(wording).needsMeeting()
                ? new Verdict.Invalid(List.of(RuleErrors.meetingNeeded()))
                : verdict;
    }

    /** Checks an item of a meeting, which has no actions. */
    public static Verdict checkItem(ProposalContent content) {
        return new ContentCheck(content.normalized())
                .verdict(new ActionPlanReader(_ -> false, false));
    }

    /**
     * Revalidates the texts of a stored draft. Older releases accepted choices that look alike, and
     * texts without visible characters.
     */
    public static List<FieldError> textErrors(Wording stored) {
        ContentCheck check =
                new ContentCheck(
                        new ProposalContent(
                                        stored.title(),
                                        stored.body(),
                                        stored.system(),
                                        List.copyOf(stored.choices()),
                                        null,
                                        null,
                                        null,
                                        List.copyOf(stored.labels()))
                                .normalized());
        check.text("title", check.content.title(), TITLE);
        check.text("body", check.content.body(), BODY);
        check.optionTexts(given(check.content.choices()));
        check.labels();
        return check.errors;
    }

    private Verdict verdict(ActionPlanReader plans) {
        String title = text("title", content.title(), TITLE);
        String body = text("body", content.body(), BODY);
        Optional<SystemName> system = system();
        Optional<Rules> rules = system.flatMap(this::rules);
        List<String> choices = system.map(name -> choices(name, rules)).orElseGet(List::of);
        List<String> labels = labels();
        Instant endsAt = required("endsAt", content.endsAt());
        rules.ifPresent(read -> checkRulesFitChoices(read, choices));
        ActionPlan plan = plans.read(content.actions(), content.timelock());
        errors.addAll(plans.errors());
        if (!errors.isEmpty()) {
            return new Verdict.Invalid(errors);
        }
        return new Verdict.Valid(
                new Wording(
                        Objects.requireNonNull(title),
                        Objects.requireNonNull(body),
                        system.orElseThrow().code(),
                        choices,
                        labels,
                        content.rules() == null ? null : CanonicalJson.text(content.rules()),
                        content.startsAt(),
                        Objects.requireNonNull(endsAt),
                        plan));
    }

    private Optional<SystemName> system() {
        String name = required("system", content.system());
        if (name == null) {
            return Optional.empty();
        }
        Optional<SystemName> system = VotingSystems.named(name);
        if (system.isEmpty()) {
            addError(
                    "system",
                    "known-system",
                    "There is no such voting system. Choose one of: "
                            + VotingSystems.names()
                            + ".");
        }
        return system;
    }

    private List<String> choices(SystemName system, Optional<Rules> rules) {
        List<@Nullable String> given = given(content.choices());
        return switch (system) {
            case BASIC, OPTIMISTIC -> {
                boolean veto = rules.filter(read -> read.provisions().veto() != null).isPresent();
                yield checkFixedChoices(given, veto ? VETO_CHOICES : BASIC_CHOICES);
            }
            case SINGLE_CHOICE,
                    APPROVAL,
                    WEIGHTED,
                    QUADRATIC,
                    SCORE,
                    BORDA,
                    RANKED_CHOICE,
                    STV,
                    COPELAND,
                    SCHULZE,
                    BUDGET -> {
                int max = VotingSystem.of(system).mostOptions();
                int min =
                        system == SystemName.APPROVAL && rules.map(Rules::isElection).orElse(true)
                                ? 1
                                : 2;
                if (given.size() < min || given.size() > max) {
                    addError(
                            "choices",
                            "count",
                            "There must be " + min + " to " + max + " choices.");
                }
                yield optionTexts(given);
            }
        };
    }

    private List<String> optionTexts(List<@Nullable String> given) {
        return distinct("choices", given, CHOICE, Lookalikes::skeleton);
    }

    private static List<@Nullable String> given(@Nullable List<@Nullable String> texts) {
        return texts == null ? List.of() : texts;
    }

    private List<String> checkFixedChoices(List<@Nullable String> given, List<String> choices) {
        if (!given.isEmpty() && !given.equals(choices)) {
            addError(
                    "choices",
                    "fixed-choices",
                    "This vote has fixed choices: "
                            + String.join(", ", choices)
                            + ". Send exactly these, or none.");
        }
        return choices;
    }

    /** Rules that refer to options, to their costs or to their number must fit the choices. */
    private void checkRulesFitChoices(Rules rules, List<String> choices) {
        if (errors.isEmpty()
                && VotingSystem.of(rules.system()).checkOptions(choices.size(), rules)
                        instanceof Parsed.Refused<Integer>(List<Fault> faults)) {
            faults.forEach(fault -> addError(fault.place(), fault.rule(), fault.message()));
        }
        if (RunoffRules.isRequiredBy(rules) && !RunoffRules.isPossibleUnder(rules)) {
            errors.add(RuleErrors.runoffImpossible());
        }
    }

    private List<String> labels() {
        List<@Nullable String> given = given(content.labels());
        if (given.size() > MAX_LABELS) {
            addError("labels", "count", "At most " + MAX_LABELS + " labels are allowed.");
        }
        return distinct("labels", given, LABEL, label -> label);
    }

    private Optional<Rules> rules(SystemName system) {
        Parsed<Rules> parsed =
                content.rules() == null
                        ? new Parsed.Accepted<>(Rules.defaultsFor(system))
                        : Rules.parseWithDefaults(system, content.rules());
        return switch (parsed) {
            case Parsed.Accepted<Rules>(Rules read) -> Optional.of(read);
            case Parsed.Refused<Rules>(List<Fault> faults) -> {
                errors.addAll(RuleErrors.of(faults));
                yield Optional.empty();
            }
        };
    }

    /** Validates the texts, and adds an error if two have the same {@code identity}. */
    private List<String> distinct(
            String field,
            List<@Nullable String> given,
            TextRule rule,
            UnaryOperator<String> identity) {
        List<String> texts = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (int i = 0; i < given.size(); i++) {
            String fieldPath = field + "[" + i + "]";
            String text = text(fieldPath, given.get(i), rule);
            if (text == null) {
                continue;
            }
            Integer other = seen.putIfAbsent(identity.apply(text), i);
            if (other != null) {
                addError(
                        fieldPath,
                        "distinct",
                        duplicateMessage(text, given.get(other), field + "[" + other + "]"));
            }
            texts.add(text);
        }
        return texts;
    }

    private static String duplicateMessage(String text, @Nullable String other, String fieldPath) {
        return text.equals(other)
                ? "It is in the list twice."
                : "It looks like " + fieldPath + ". Change it so that voters can tell them apart.";
    }

    private @Nullable String text(String field, @Nullable String given, TextRule rule) {
        String text = required(field, given);
        if (text == null) {
            return null;
        }
        rule.check(field, text).ifPresent(errors::add);
        return text;
    }

    private <T> @Nullable T required(String field, @Nullable T given) {
        if (given == null) {
            addError(field, "required", "It is missing.");
        }
        return given;
    }

    private void addError(String field, String rule, String message) {
        errors.add(new FieldError(field, rule, message));
    }
}

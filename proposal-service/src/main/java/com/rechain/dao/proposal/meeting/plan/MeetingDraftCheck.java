package com.rechain.dao.proposal.meeting.plan;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates the details and the items of a draft meeting, and collects all errors. */
final class MeetingDraftCheck {

    private static final Duration DEFAULT_DURATION = Duration.ofHours(3);
    private static final Duration YEAR = Duration.ofDays(366);
    private static final int MAX_PROXIES = 1_000;

    private final MeetingRequest request;
    private final MeetingForm form;
    private final Instant now;
    private final List<FieldError> errors = new ArrayList<>();

    MeetingDraftCheck(MeetingRequest request, Instant now) {
        this.request = request;
        this.now = now;
        form = MeetingRefusals.required("form", request.form());
    }

    /** The errors so far. If there are any, the other results must not be used. */
    List<FieldError> errors() {
        return errors;
    }

    MeetingDetails details() {
        boolean isHybrid = form == MeetingForm.HYBRID;
        String title = text("title", request.title(), TextRule.line(1, 200), true);
        Instant start = time("startsAt", request.startsAt(), now, form != MeetingForm.POSTAL);
        Instant end =
                time(
                        "endsAt",
                        request.endsAt(),
                        start.plus(DEFAULT_DURATION),
                        form == MeetingForm.POSTAL);
        checkTimes(start, end);
        return new MeetingDetails(
                title == null ? "" : title,
                form,
                start,
                end,
                text(
                        "place",
                        request.place(),
                        TextRule.lines(1, 500),
                        isHybrid || form == MeetingForm.HALL),
                text(
                        "joining",
                        request.joining(),
                        TextRule.lines(1, 2_000),
                        isHybrid || form == MeetingForm.ONLINE),
                proxyLimit(),
                Objects.requireNonNullElse(request.paper(), false),
                quorum(),
                text("convener", request.convener(), TextRule.line(1, 200), false),
                text("message", request.message(), TextRule.lines(1, 5_000), false));
    }

    List<MeetingItem> items() {
        List<@Nullable MeetingItemRequest> given = request.items();
        if (given == null || given.isEmpty() || given.size() > MeetingLimits.ITEMS) {
            addError(
                    "items",
                    "count",
                    "There must be 1 to %d items.".formatted(MeetingLimits.ITEMS));
            return List.of();
        }
        List<MeetingItem> items = new ArrayList<>();
        for (int i = 0; i < given.size(); i++) {
            MeetingRefusals.required("items[" + i + "]", given.get(i))
                    .item(true, "items[" + i + "].", errors)
                    .ifPresent(items::add);
        }
        if (form == MeetingForm.POSTAL
                && items.size() == given.size()
                && items.stream().allMatch(item -> item.voting() == null)) {
            addError("items", "postal", "A postal meeting needs an item to vote on.");
        }
        return items;
    }

    private void checkTimes(Instant start, Instant end) {
        if (start.isAfter(now.plus(YEAR))) {
            addError("startsAt", "lead-time", "The meeting must start within 366 days from now.");
        } else if (!end.isAfter(start) || end.isAfter(start.plus(YEAR))) {
            addError(
                    "endsAt",
                    "voting-period",
                    "The end must be after the start, by at most 366 days.");
        } else if (!end.isAfter(now)) {
            addError(
                    request.endsAt() == null ? "startsAt" : "endsAt",
                    "future",
                    "The meeting would be over already. Send a later time.");
        }
    }

    private @Nullable Integer proxyLimit() {
        Integer limit = request.proxyLimit();
        if (limit != null && (limit < 0 || limit > MAX_PROXIES)) {
            addError("proxyLimit", "range", "It must be from 0 to %d.".formatted(MAX_PROXIES));
        }
        return limit;
    }

    /** The quorum must fit elections too, so it cannot count votes for or against. */
    private @Nullable ObjectNode quorum() {
        ObjectNode quorum = request.quorum();
        if (quorum != null
                && Rules.parseWithDefaults(
                                SystemName.APPROVAL,
                                JsonNodeFactory.instance.objectNode().set("quorum", quorum))
                        instanceof Parsed.Refused<Rules>(List<Fault> faults)) {
            faults.forEach(fault -> addError(fault.place(), fault.rule(), fault.message()));
        }
        return quorum;
    }

    private Instant time(
            String field, @Nullable Instant given, Instant otherwise, boolean isRequired) {
        if (given == null && isRequired) {
            addError(field, "required", "It is missing.");
        }
        return (given == null ? otherwise : given).truncatedTo(ChronoUnit.MICROS);
    }

    private @Nullable String text(
            String field, @Nullable String given, TextRule rule, boolean isRequired) {
        if (given == null || given.isBlank()) {
            if (isRequired) {
                addError(field, "required", "It must not be empty.");
            }
            return null;
        }
        String text = rule.lines() ? WrittenText.clean(given) : WrittenText.cleanLine(given);
        rule.check(field, text).ifPresent(errors::add);
        return text;
    }

    private void addError(String field, String rule, String message) {
        errors.add(new FieldError(field, rule, message));
    }
}

package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.problem.ProblemType;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.api.RequiredText;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Throws the API errors that several meeting use cases share, and validates their input. */
public final class MeetingRefusals {

    private MeetingRefusals() {}

    public static void require(boolean condition, ProblemType type, String detail) {
        if (!condition) {
            throw new ProblemException(type.with(detail));
        }
    }

    public static void refuse(Problem problem) {
        throw new ProblemException(problem);
    }

    static Problem wrongState(MeetingState state) {
        return ProposalProblem.MEETING_STATE
                .with("This is not possible while the meeting is " + state + ".")
                .and("state", state);
    }

    public static void requireValid(List<FieldError> errors) {
        if (!errors.isEmpty()) {
            throw invalid(errors);
        }
    }

    public static ProblemException invalid(List<FieldError> errors) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("Nothing was stored, because some fields are invalid. See errors.")
                        .because(errors));
    }

    public static ProblemException invalid(String field, String rule, String message) {
        return new ProblemException(PlatformProblem.malformed(field, rule, message));
    }

    public static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw invalid(field, "required", "It is missing.");
        }
        return value;
    }

    /** Cleans and validates a public reason. */
    public static String reason(@Nullable String given) {
        return requiredText("reason", given);
    }

    /** Cleans and validates a required text of up to 5,000 characters. */
    public static String requiredText(String field, @Nullable String given) {
        String text = RequiredText.clean(given);
        requireValid(RequiredText.check(field, text).stream().toList());
        return Objects.requireNonNull(text);
    }

    /** Refuses if the text has changed since the caller read it. */
    public static void requireTextUnchanged(MeetingText text, String seenHash) {
        if (!text.hash().equals(seenHash)) {
            refuse(
                    ProposalProblem.TEXT_CHANGED
                            .with("The text has changed. Read it again, and repeat your request.")
                            .and("textHash", text.hash()));
        }
    }

    public static ProblemException noMeeting(UUID id) {
        return PlatformProblem.NOT_FOUND.exception(
                "There is no meeting " + id + ", or you may not see it.");
    }

    /** Prefixes the errors' field names with the path of a nested part of the request. */
    public static List<FieldError> within(String path, List<FieldError> errors) {
        return errors.stream()
                .map(error -> new FieldError(path + error.field(), error.rule(), error.message()))
                .toList();
    }
}

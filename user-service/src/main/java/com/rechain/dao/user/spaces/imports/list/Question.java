package com.rechain.dao.user.spaces.imports.list;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A question to the uploader about something ambiguous in a list. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "ListQuestion")
public record Question(
        @Schema(
                        enumeration = {
                            "sheet",
                            "encoding",
                            "column",
                            "decimalMark",
                            "confirmRoles",
                            "weightDecimals",
                            "group",
                            "repeated",
                            "rounded"
                        },
                        description =
                                "The query parameter that answers it. weightDecimals is a field of the space.")
                String parameter,
        @Schema(description = "The question in English") String message,
        @Schema(description = "The cell that raises it; may be empty") String cell,
        List<Answer> answers,
        @Schema(description = "The value of the answer that is the best guess")
                @Nullable String suggested,
        @Schema(
                        description =
                                "The value by which the list was read. Without one, the list cannot be sent.")
                @Nullable String chosen) {

    /** One way to answer. */
    @Schema(name = "ListAnswer")
    public record Answer(
            @Schema(description = "For the parameter") String value,
            @Schema(description = "What the cell then says, or what else tells the answers apart")
                    String shows) {}

    /** An unanswered question, without cells: the response is stored for idempotent retries. */
    @Schema(name = "ListDoubt")
    public record Doubt(
            @Schema(examples = "column") String parameter,
            @Schema(examples = "0:WEIGHT", description = "How the list was read") String chosen,
            @Schema(examples = "3:WEIGHT", description = "The best guess") String suggested) {}

    Question(String parameter, String message, String cell, List<Answer> answers) {
        this(parameter, message, cell, answers, null, null);
    }

    Question withAnswers(Object best, @Nullable Object taken) {
        return new Question(
                parameter, message, cell, answers, best.toString(), Objects.toString(taken, null));
    }

    Optional<Doubt> doubt() {
        return chosen == null || suggested == null
                ? Optional.empty()
                : Optional.of(new Doubt(parameter, chosen, suggested));
    }
}

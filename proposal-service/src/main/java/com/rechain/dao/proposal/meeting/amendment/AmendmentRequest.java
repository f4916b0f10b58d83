package com.rechain.dao.proposal.meeting.amendment;

import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to amend an agenda item. An omitted title, body or list of choices is unchanged. */
@Schema(requiredProperties = "baseHash")
public record AmendmentRequest(
        @Schema(description = "Required for a new amendment.") @Nullable UUID itemId,
        @Schema(description = "The hash of the item's text that the mover has read.")
                @Nullable String baseHash,
        @Schema(minLength = 1, maxLength = 200) @Nullable String title,
        @Schema(maxLength = 50_000) @Nullable String body,
        @Schema(maxItems = 500) @Nullable List<@Nullable String> choices,
        @Schema(
                        description =
                                "The member for whom the chair or the secretary enters a new amendment. By default, the caller.")
                @Nullable UUID moverId,
        @Schema(
                        description =
                                "For a rewording: the hash of the amendment's text that the caller has read.")
                @Nullable String replacesHash) {

    /** The text that the item would have. It must fit the item's rules, which are never amended. */
    MeetingText appliedTo(MeetingText base, MeetingRules voting) {
        MeetingRefusals.requireTextUnchanged(base, MeetingRefusals.required("baseHash", baseHash));
        MeetingText text =
                switch (Motions.check(
                        title == null ? base.title() : title,
                        body == null ? base.body() : body,
                        choicesAfter(base.choices(), voting),
                        voting)) {
                    case ContentCheck.Verdict.Valid(Wording wording) -> Motions.text(wording);
                    case ContentCheck.Verdict.Invalid(List<FieldError> errors) ->
                            throw MeetingRefusals.invalid(errors);
                };
        if (text.equals(base)) {
            throw MeetingRefusals.invalid(
                    "body",
                    "unchanged",
                    "An amendment must change the title, the text or the choices.");
        }
        return text;
    }

    /** The amended choices. "None of these" keeps its position, by which the rules identify it. */
    private List<@Nullable String> choicesAfter(List<String> before, MeetingRules voting) {
        List<@Nullable String> after = new ArrayList<>();
        after.addAll(choices == null ? before : choices);
        DefaultOption none = Rules.parse(voting.rules()).orElseThrow().provisions().defaultOption();
        if (none != null) {
            String name = before.get(none.among(before.size()) - 1);
            after.remove(name);
            after.add(Math.min(after.size(), none.among(after.size() + 1) - 1), name);
        }
        return after;
    }
}

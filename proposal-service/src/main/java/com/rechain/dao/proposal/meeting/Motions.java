package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.content.ProposalContent;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.meeting.TextHash;
import com.rechain.dao.tally.rules.Rules;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between a meeting's motions (a text with voting rules) and a proposal's content. */
public final class Motions {

    private Motions() {}

    public static MeetingText text(String title, String body, List<String> choices) {
        return new MeetingText(title, body, choices, TextHash.of(title, Sha256.hex(body), choices));
    }

    public static MeetingText text(Wording wording) {
        return text(wording.title(), wording.body(), wording.choices());
    }

    public static MeetingRules frozen(Rules rules) {
        return new MeetingRules(rules.system().code(), rules.toJson(), rules.hash());
    }

    /** Builds a proposal's wording with a placeholder voting window; only a vote has a real one. */
    public static Wording wording(MeetingText text, MeetingRules voting) {
        return new Wording(
                text.title(),
                text.body(),
                voting.system(),
                text.choices(),
                List.of(),
                CanonicalJson.text(voting.rules()),
                null,
                Instant.EPOCH,
                ActionPlan.NONE);
    }

    /** Checks the texts and rules like those of a proposal, and refuses an ERC-20 token. */
    public static ContentCheck.Verdict check(
            @Nullable String title,
            @Nullable String body,
            @Nullable List<@Nullable String> choices,
            MeetingRules voting) {
        if (voting.rules() != null && voting.rules().has("token")) {
            String why = "Members vote in a meeting, not the holders of a token. Leave it out.";
            return new ContentCheck.Verdict.Invalid(
                    List.of(new FieldError("rules.token", "members-only", why)));
        }
        return ContentCheck.checkItem(
                new ProposalContent(
                        title,
                        body,
                        voting.system(),
                        choices,
                        voting.rules(),
                        null,
                        Instant.EPOCH,
                        null));
    }
}

package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.ObjectReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that change the end of a vote.
 *
 * @param extensionSeconds if the quorum is reached less than this time before the end, the vote
 *     continues for this time after that ballot (OpenZeppelin's GovernorPreventLateQuorum); this
 *     happens once, and never makes a vote shorter; 0 for never
 * @param superQuorum if this weight is in favour and the proposal passes, the vote ends at once
 *     (OpenZeppelin's GovernorSuperQuorum); null for never
 * @param early whether the vote ends as soon as the missing votes cannot change the outcome
 */
public record EndingRule(
        long extensionSeconds, @Nullable MinimumApproval superQuorum, boolean early) {

    public static final long LONGEST_EXTENSION = 366L * 24 * 60 * 60;

    /** The end does not change. */
    public static final EndingRule FIXED = new EndingRule(0, null, false);

    static Optional<EndingRule> read(ObjectReader reader) {
        reader.only("extensionSeconds", "superQuorum", "early", "chair");
        Optional<Long> extension =
                reader.has("extensionSeconds")
                        ? reader.whole("extensionSeconds", 0, LONGEST_EXTENSION)
                        : Optional.of(0L);
        Optional<MinimumApproval> superQuorum =
                reader.has("superQuorum")
                        ? reader.object("superQuorum").flatMap(MinimumApproval::read)
                        : Optional.empty();
        Optional<Boolean> early =
                reader.has("early") ? reader.flag("early") : Optional.of(Boolean.FALSE);
        return extension.isEmpty() || early.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new EndingRule(extension.get(), superQuorum.orElse(null), early.get()));
    }

    public boolean mayEndEarly() {
        return early || superQuorum != null;
    }

    void write(ObjectNode target) {
        if (extensionSeconds > 0) {
            target.put("extensionSeconds", Long.toString(extensionSeconds));
        }
        if (superQuorum != null) {
            superQuorum.write(target.putObject("superQuorum"));
        }
        if (early) {
            target.put("early", true);
        }
    }
}

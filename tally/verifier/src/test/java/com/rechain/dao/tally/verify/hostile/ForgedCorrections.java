package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.of;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.pass;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DISCHARGE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;

import com.rechain.dao.tally.verify.hostile.OperatedMeeting.Item;
import java.util.List;

/** Meetings whose notice is corrected, honestly or not. */
final class ForgedCorrections {
    private static final Item SIXTY_FIVE = FEE.titled("A fee of 65");

    private ForgedCorrections() {}

    static List<HostileCase> all() {
        return List.of(
                of(
                        "honest-corrected",
                        "A correction has changed the items or their rules.",
                        "",
                        m -> {
                            m.begin(FEE, DISCHARGE).draft(FEE).open().finish();
                            pass(m.correct(SIXTY_FIVE).draft(SIXTY_FIVE));
                        }),
                of(
                        "corrected-and-voted-as-before",
                        "not that of the notice",
                        "notice",
                        m -> pass(m.begin(FEE).correct(SIXTY_FIVE).draft(FEE))),
                of(
                        "corrected-after-a-result",
                        "corrected after a vote",
                        "order",
                        m -> {
                            pass(m.begin(FEE).draft(FEE));
                            pass(m.correct(SIXTY_FIVE).draft(SIXTY_FIVE));
                        }),
                of(
                        "corrected-by-post",
                        "what a notice fixes for good",
                        "notice",
                        m -> {
                            ForgedConduct.runOut(ForgedConduct.byPost(m, FEE).draft(FEE));
                            m.correct(SIXTY_FIVE);
                        }));
    }
}

package com.rechain.dao.user.spaces.governance.rescaling;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.space.WeightScaleChanges;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.governance.settings.SettingsRescaling;
import com.rechain.dao.user.spaces.members.ballotlink.VoteClient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Converts all weights of a space (members, invitations, settings) when its decimals change. */
@ApplicationScoped
class WeightRescaling implements WeightScaleChanges {
    private final WeightLedger ledger;
    private final MemberRescaling members;
    private final SettingsRescaling settings;
    private final VoteClient votes;
    private final Primary primary;

    WeightRescaling(
            WeightLedger ledger,
            MemberRescaling members,
            SettingsRescaling settings,
            VoteClient votes,
            Primary primary) {
        this.ledger = ledger;
        this.members = members;
        this.settings = settings;
        this.votes = votes;
        this.primary = primary;
    }

    @Override
    @Transactional(TxType.MANDATORY)
    public void open(UUID spaceId, WeightScale scale, Instant now) {
        if (!scale.equals(WeightScale.PLAIN)) {
            primary.call(c -> WeightScaleRows.append(c, spaceId, now, scale));
        }
    }

    @Override
    @Transactional(TxType.MANDATORY)
    public void change(UUID spaceId, WeightScale from, WeightScale to, UUID editor) {
        boolean converts = from.decimals() != to.decimals();
        if (converts) {
            votes.waitingWithAmounts(spaceId).ifPresent(WeightRescaling::refuseForProposal);
            votes.meetingWithAmounts(spaceId).ifPresent(WeightRescaling::refuseForMeeting);
        }
        Instant now = ledger.lockExisting(spaceId);
        if (!primary.call(c -> WeightScaleRows.lock(c, spaceId)).equals(from)) {
            throw new ProblemException(EntityTag.stale());
        }
        primary.call(c -> WeightScaleRows.append(c, spaceId, now, to));
        DecimalsChange rescaling = new DecimalsChange(spaceId, from, to.decimals(), now);
        ledger.append(spaceId, now, converts ? members.convert(rescaling) : List.of());
        if (converts) {
            primary.call(c -> InvitationWeightRows.convert(c, rescaling));
            settings.convert(spaceId, from.decimals(), to.decimals(), editor, now)
                    .ifPresent(field -> {
                        throw rescaling.refusal("settings", "The setting " + field);
                    });
        }
    }

    private static void refuseForProposal(long number) {
        throw new ProblemException(
                UserProblem.WEIGHT_DECIMALS_IN_USE
                        .with(
                                "Proposal %d names an amount of weight, and its vote or runoff is still to start. Change the decimals afterwards, or cancel it."
                                        .formatted(number))
                        .and("number", number));
    }

    private static void refuseForMeeting(String title) {
        throw new ProblemException(
                UserProblem.WEIGHT_DECIMALS_IN_USE
                        .with(
                                "The meeting \"%s\" names an amount of weight. Change the decimals when its minutes are finished."
                                        .formatted(title))
                        .and("meeting", title));
    }
}

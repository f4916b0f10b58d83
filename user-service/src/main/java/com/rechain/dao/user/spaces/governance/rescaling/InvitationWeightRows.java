package com.rechain.dao.user.spaces.governance.rescaling;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;

/** Converts the weights offered by invitations when a space changes its weight decimals. */
final class InvitationWeightRows {
    private static final String PENDING =
            "SELECT DISTINCT weight FROM invitation WHERE space_id = ? AND state = 'PENDING' AND weight > 0";

    // An answered or withdrawn invitation grants nothing. If its weight does not fit, it is set to
    // NULL, so that it neither shows a wrong value nor blocks the change.
    private static final String MULTIPLY =
            "UPDATE invitation SET weight = IF(weight < ?, weight * ?, NULL) WHERE space_id = ? AND weight > 0";
    // Uses {@code /} because DIV is limited to 64 bits.
    private static final String DIVIDE =
            "UPDATE invitation SET weight = IF(MOD(weight, ?) = 0, weight / ?, NULL) WHERE space_id = ? AND weight > 0";

    private InvitationWeightRows() {}

    static int convert(Connection connection, DecimalsChange rescaling) throws SQLException {
        for (Weight weight :
                Sql.of(PENDING, rescaling.spaceId()).list(connection, WeightLedger::weight)) {
            if (rescaling.convert(weight).isEmpty()) {
                throw rescaling.refusal(
                        "invitation",
                        "The weight %s of an unanswered invitation"
                                .formatted(rescaling.oldScale().text(weight.value())));
            }
        }
        int addedDecimals = rescaling.newDecimals() - rescaling.oldScale().decimals();
        BigInteger factor = BigInteger.TEN.pow(Math.abs(addedDecimals));
        Sql update =
                addedDecimals > 0
                        ? Sql.of(MULTIPLY)
                                .with(
                                        BigInteger.TEN.pow(WeightScale.MAX_DIGITS - addedDecimals),
                                        factor)
                        : Sql.of(DIVIDE, factor, factor);
        return update.with(rescaling.spaceId()).update(connection);
    }
}

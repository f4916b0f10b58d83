package com.rechain.dao.user.spaces.members.invitation.list;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One person in an uploaded invitation list. It is part of the request's idempotency hash.
 *
 * @param place where it was read, such as {@code line 17}
 * @param text the email address, handle or id as it was written
 */
record InviteeLine(
        String place,
        PersonReference person,
        String text,
        InvitationOffer offer,
        // Null is omitted, so that the idempotency hash of older requests stays the same.
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MemberDetails details) {

    /** Builds a line. The default offer fills its empty cells. */
    static InviteeLine of(
            ListLine line, InvitationOffer defaults, PeopleList list, SpaceView space) {
        Weight own = line.weight(list.decimals(space.weightDecimals()));
        Weight defaultWeight =
                defaults.weight() == null ? null : scaled(defaults.weight(), list, space);
        MemberDetails details = ListedDetails.of(list, line);
        InvitationOffer offer =
                new InvitationOffer(
                        Objects.requireNonNullElse(line.role(), defaults.role()),
                        own == null ? defaultWeight : own,
                        Objects.requireNonNullElse(line.message(), defaults.message()),
                        line.name(),
                        line.locale() == null ? defaults.locale() : line.locale());
        return new InviteeLine(
                line.place(),
                line.person(),
                line.text(),
                offer,
                details.equals(MemberDetails.NONE) ? null : details);
    }

    /** Scales a weight from the space's decimals to those that the list needs. */
    static BigInteger scaled(BigInteger weight, PeopleList list, SpaceView space) {
        return weight.multiply(
                BigInteger.TEN.pow(list.decimals(space.weightDecimals()) - space.weightDecimals()));
    }

    static Weight scaled(Weight weight, PeopleList list, SpaceView space) {
        return new Weight(scaled(weight.value(), list, space));
    }

    RowView view(int number, @Nullable String name, @Nullable Boolean isAddressless) {
        return new RowView(
                number,
                text,
                name,
                Objects.toString(offer.weight(), null),
                offer.role(),
                offer.locale(),
                offer.message().isEmpty() ? null : offer.message(),
                null,
                null,
                isAddressless,
                details,
                null);
    }

    InviteeLine with(InvitationOffer other) {
        return new InviteeLine(place, person, text, other, details);
    }

    /** A key for finding duplicates: the normalized email address, handle or id. */
    String identity() {
        return address().map(EmailAddress::mailbox).orElse(person.value());
    }

    Optional<EmailAddress> address() {
        return person.kind() == PersonReference.Kind.EMAIL
                ? EmailAddress.parse(text)
                : Optional.empty();
    }
}

package com.rechain.dao.user.spaces.meeting.register;

import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.meeting.link.LetterCodes;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A page of the members of a space. The last page has the invitees too. */
@Schema(name = "Register")
public record RegisterView(
        List<Entry> items,
        @Nullable String nextCursor,
        int weightDecimals,
        @Nullable String weightUnit) {

    /** A member or an invitee. */
    @Schema(name = "RegisterEntry")
    public record Entry(
            @Schema(description = "Of the member, or of the invitation") UUID id,
            @Schema(
                            examples = "Ada Lovelace",
                            description =
                                    "For an invitation without a name, the first part of its address")
                    String name,
            @Schema(description = "Null for people who cannot sign in") @Nullable String handle,
            @Schema(examples = "1", pattern = Weight.FORM) String weight,
            boolean invited,
            @Schema(
                            description =
                                    "False for invitees, and for members without an address of their own")
                    boolean signsIn,
            @Schema(description = "Whether mails reach the person. Others need a letter")
                    boolean byMail,
            @Nullable String locale,
            @Schema(description = "When the newest code for this meeting was printed")
                    @Nullable Instant codeIssuedAt,
            boolean codeUsed,
            @Schema(examples = "0042", description = "The member number") @Nullable String number,
            @Schema(
                            examples = "Lindenweg 4\n12345 Neustadt",
                            description = "Only for those who may print letters")
                    @Nullable String postalAddress) {

        Entry with(
                LetterCodes.@Nullable Issued codes, MemberDetails details, boolean printsLetters) {
            return new Entry(
                    id,
                    name,
                    handle,
                    weight,
                    invited,
                    signsIn,
                    byMail,
                    locale,
                    codes == null ? null : codes.issuedAt(),
                    codes != null && codes.isUsed(),
                    details.number(),
                    printsLetters ? details.postalAddress() : null);
        }
    }
}

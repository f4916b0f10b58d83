package com.rechain.dao.user.identity.link.page;

import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.action.LinkActions.OpenLink;
import com.rechain.dao.user.identity.link.action.LinkField;
import com.rechain.dao.user.identity.link.action.SignInAction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A mail link that can still be used, as the web app shows it. */
@Schema(name = "Link")
public record LinkView(
        LinkKind kind,
        @Schema(examples = "ada@example.org", description = "Where the link was sent to")
                String address,
        @Schema(description = "What it is about, such as an invitation") @Nullable UUID subjectId,
        Instant expiresAt,
        @Schema(description = "What has to be sent with the request that uses the link")
                List<String> fields,
        @Schema(
                        description =
                                "What has to be sent to POST /auth/login/link, which uses the link and signs in; null if this link signs no one in")
                @Nullable List<String> signInFields,
        @Schema(description = "Words for the text of the page, such as handle")
                Map<String, String> words) {
    static LinkView of(OpenLink open) {
        return new LinkView(
                open.link().kind(),
                open.link().address(),
                open.link().subjectId(),
                open.link().expiresAt(),
                names(open.action().fields(open.link())),
                open.action() instanceof SignInAction action
                        ? action.signInFields(open.link()).map(LinkView::names).orElse(null)
                        : null,
                open.action().words(open.link()));
    }

    private static List<String> names(List<LinkField> fields) {
        return fields.stream().map(LinkField::parameter).toList();
    }
}

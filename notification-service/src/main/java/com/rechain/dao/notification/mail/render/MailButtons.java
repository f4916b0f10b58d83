package com.rechain.dao.notification.mail.render;

import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.mail.render.MailContent.Link;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Builds the button of a mail: its text, and the URL of the web app's page that it opens. */
@ApplicationScoped
public class MailButtons {
    private final Phrases phrases;
    private final String publicUrl;
    private final Optional<String> customProposalPath;

    public MailButtons(
            Phrases phrases,
            MailConfig config,
            @ConfigProperty(name = "dao.public-url") String publicUrl) {
        this.phrases = phrases;
        this.publicUrl = publicUrl.replaceAll("/+$", "");
        this.customProposalPath = config.proposalPath();
    }

    /** A button with the phrase {@code key} as its text, linking to a path of the platform. */
    public Link to(String path, Language language, String key) {
        return new Link(phrases.text(language, key), publicUrl + path);
    }

    /** The button to an anchor on a proposal's page. A custom proposal URL has no anchors. */
    public Link toProposal(UUID id, String fragment, Language language, String key) {
        String path =
                customProposalPath
                        .map(own -> own.replace("{id}", id.toString()))
                        .orElse("/p/" + id + fragment);
        return to(path, language, key);
    }

    /** The button of a security notice. It leads to the page where the reader can react. */
    public Link ofNotice(String kind, boolean forWallet, Language language) {
        return switch (kind) {
            case "ACCOUNT_SUSPENDED" -> to("/", language, "button.platform");
            case "ACCOUNT_RESTORED" -> to("/spaces", language, "button.spaces");
            case "ADDRESS_CHANGED", "PASSKEY_ADDED", "AUTHENTICATOR_APP_ADDED" ->
                    to("/me/settings/sign-in", language, "button.sign-in-settings");
            // Resetting the password also revokes sessions, API tokens and added identities.
            default ->
                    to(
                            forWallet ? "/me/settings/devices" : "/forgot-password",
                            language,
                            "button.secure");
        };
    }

    /**
     * The button that lets the reader vote or see the result without signing in; empty if the
     * notification has no personal link.
     */
    Optional<Link> personal(Notification notification, Language language, MailFacts facts) {
        UUID proposalId = notification.news().proposalId();
        if (proposalId == null
                || !hasPersonalLink(notification.news())
                || !offersPersonalLinks()
                || !facts.voteKind(proposalId).sends(VoteMessage.BALLOT_LINK)) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        facts.ballotPaths().apply(proposalId).get(notification.accountId()))
                .map(path -> withPath(path, notification.news(), language));
    }

    public static boolean hasPersonalLink(NotificationEvent news) {
        return news.kind().asksToVote() || news.kind() == NotificationKind.RESULT;
    }

    /** Personal links need our web app, so a custom front end turns them off. */
    public boolean offersPersonalLinks() {
        return customProposalPath.isEmpty();
    }

    /** The button for news about a proposal, linking to the reader's personal URL path. */
    public Link withPath(String path, NotificationEvent news, Language language) {
        Link plain = aboutProposal(news, Objects.requireNonNull(news.proposalId()), language);
        return new Link(plain.text(), publicUrl + path);
    }

    /** The button for news that has no personal link. */
    Link plain(NotificationEvent news, Language language, MailFacts facts) {
        if (facts.link(news.linkId()) instanceof MailLink.Open open) {
            return to(open.path(), language, "mail.ACCEPT_INVITATION.button");
        }
        UUID proposalId = news.proposalId();
        return proposalId == null
                ? aboutSpace(news, language, facts)
                : aboutProposal(news, proposalId, language);
    }

    private Link aboutProposal(NotificationEvent news, UUID id, Language language) {
        if (news.kind().asksToVote()) {
            return toProposal(
                    id, "#vote", language, news.isWithdrawal() ? "button.election" : "button.vote");
        }
        if (news.kind() == NotificationKind.TRUSTEE) {
            return toProposal(id, "#open-result", language, "button.open-result");
        }
        if (news.commentId() != null) {
            return toProposal(id, "#comment-" + news.commentId(), language, "button.comment");
        }
        boolean hasResult =
                news.kind() == NotificationKind.RESULT && news.variant() != Variant.CANCELED;
        return toProposal(id, "", language, hasResult ? "button.result" : "news.open");
    }

    private Link aboutSpace(NotificationEvent news, Language language, MailFacts facts) {
        if (news.kind() == NotificationKind.INVITED) {
            return to("/spaces", language, "mail.ACCEPT_INVITATION.button");
        }
        SpaceName space = facts.space(news.spaceId());
        Variant variant = news.variant();
        // These readers may have no access to the space, so link to the list of spaces.
        if (space == null
                || variant == Variant.REMOVED
                || variant == Variant.BANNED
                || variant == Variant.REFUSED) {
            return to("/spaces", language, "button.spaces");
        }
        String path = "/s/" + space.slug();
        if (news.kind() == NotificationKind.JOIN_REQUESTED) {
            return to(path + "/settings/requests", language, "button.requests");
        }
        if (news.kind() == NotificationKind.TRUSTEE) {
            return to(path + "/settings/trustees", language, "button.trustees");
        }
        if (news.kind() == NotificationKind.MEMBERSHIP_CHANGED) {
            return to(path + "/log?show=mine", language, "button.log");
        }
        return news.kind() == NotificationKind.DELEGATION
                ? to(path + "/vote", language, "button.delegations")
                : to(path, language, "button.space");
    }
}

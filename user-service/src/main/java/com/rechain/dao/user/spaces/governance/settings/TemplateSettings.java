package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.spaces.core.space.founding.FoundingSettings;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import com.rechain.dao.user.spaces.core.template.TemplateTerms;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import com.rechain.dao.user.spaces.governance.settings.content.TokenSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Turns a template into the first settings of a space. */
@ApplicationScoped
class TemplateSettings implements FoundingSettings {
    private static final String UTC = "UTC";

    // Anyone can follow with a new wallet, and each vote costs calls to the nodes.
    private static final String ANY_WEIGHT = "1";

    private final SettingsVersions versions;
    private final AccountService accounts;

    TemplateSettings(SettingsVersions versions, AccountService accounts) {
        this.versions = versions;
        this.accounts = accounts;
    }

    @Override
    @Transactional(TxType.MANDATORY)
    public void set(
            UUID spaceId, SpaceTemplate template, NewSpace values, UUID founder, Instant now) {
        String zone = values.timeZone() == null ? timeZoneOf(founder) : values.timeZone();
        SettingsView defaults = SettingsView.defaults(spaceId);
        versions.add(defaults, settings(template.terms(), zone, values), founder, null, now);
    }

    private static Settings settings(TemplateTerms terms, String timeZone, NewSpace values) {
        Map<String, Object> rules = new HashMap<>(terms.rules(values.countRepresented()));
        if (values.token() != null) {
            // The token's own setting decides.
            rules.remove("delegation");
        }
        Settings usual = Settings.DEFAULT;
        return new Settings(
                values.token() == null ? usual.proposing() : byHolders(values),
                usual.signOffs(),
                usual.timelock(),
                rules,
                usual.onlyByProposal(),
                new Settings.Voting(terms.duration().toSeconds(), timeZone),
                values.token() == null ? null : TokenSettings.of(values.token()));
    }

    private static Settings.Proposing byHolders(NewSpace values) {
        String threshold = Objects.requireNonNullElse(values.proposalThreshold(), ANY_WEIGHT);
        return new Settings.Proposing(SpaceRole.MEMBER, SpaceRole.OWNER, threshold, null, null);
    }

    private String timeZoneOf(UUID founder) {
        AccountView account = accounts.findActive(founder).orElse(null);
        return account == null || account.timeZone() == null ? UTC : account.timeZone();
    }
}

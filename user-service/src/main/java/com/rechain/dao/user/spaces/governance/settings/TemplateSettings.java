package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.spaces.core.space.founding.FoundingSettings;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import com.rechain.dao.user.spaces.governance.settings.content.SettingsPolicy;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Turns a template into the first settings of a space. */
@ApplicationScoped
class TemplateSettings implements FoundingSettings {
    private static final String UTC = "UTC";

    private final SettingsVersions versions;
    private final AccountService accounts;
    private final List<SettingsPolicy> policies;

    TemplateSettings(
            SettingsVersions versions,
            AccountService accounts,
            @All List<SettingsPolicy> policies) {
        this.versions = versions;
        this.accounts = accounts;
        this.policies = policies;
    }

    @Override
    @Transactional(TxType.MANDATORY)
    public void set(
            UUID spaceId, SpaceTemplate template, NewSpace values, UUID founder, Instant now) {
        String zone = values.timeZone() == null ? timeZoneOf(founder) : values.timeZone();
        SettingsView defaults = SettingsView.defaults(spaceId);
        Settings base = Settings.DEFAULT;
        Settings fromTemplate =
                new Settings(
                        base.proposing(),
                        base.signOffs(),
                        base.timelock(),
                        template.terms().rules(values.countRepresented()),
                        base.onlyByProposal(),
                        new Settings.Voting(template.terms().duration().toSeconds(), zone),
                        null);
        Settings initial = values.kind().select(policies).initial(fromTemplate, values);
        versions.add(defaults, initial, founder, null, now);
    }

    private String timeZoneOf(UUID founder) {
        AccountView account = accounts.findActive(founder).orElse(null);
        return account == null || account.timeZone() == null ? UTC : account.timeZone();
    }
}

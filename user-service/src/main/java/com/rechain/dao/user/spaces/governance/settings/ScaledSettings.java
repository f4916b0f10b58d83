package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.domain.weight.WeightScale;

/** Settings, and how the amounts of weight in them are read. */
public record ScaledSettings(SettingsView settings, WeightScale scale) {}

package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.domain.weight.WeightScale;

/** The settings of a space, with the decimals and unit of the weights in them. */
public record ScaledSettings(SettingsView settings, WeightScale scale) {}

package com.rechain.dao.platform.domain.userservice;

import java.util.List;
import java.util.UUID;

/** The ids that an internal route is asked for, at most 1,000. */
public record IdsRequest(List<UUID> ids) {}

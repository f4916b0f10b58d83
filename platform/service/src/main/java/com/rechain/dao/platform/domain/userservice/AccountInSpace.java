package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.UUID;

/** An account and a space. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AccountInSpace(UUID spaceId, UUID accountId) {}

package com.rechain.dao.user.spaces.voting.delegation;

import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** All delegations of a member in a space. */
@Schema(name = "Delegations")
public record DelegationsView(UUID spaceId, UUID delegatorId, List<DelegationSetView> items) {}

package com.rechain.dao.user.spaces.voting.delegation.ranking;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Delegates in the order of the weight that they receive. */
@Schema(name = "DelegateList")
record DelegateList(List<DelegateView> items) {}

package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.user.spaces.core.roster.MemberView;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The form of a page of members, for the OpenAPI document. */
@Schema(name = "PageMemberView")
record MemberPage(List<MemberView> items, @Nullable String nextCursor) {}
